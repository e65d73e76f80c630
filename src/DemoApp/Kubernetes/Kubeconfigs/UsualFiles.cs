using System.Collections.Immutable;
using k8s.Exceptions;

namespace DemoApp.Kubernetes.Kubeconfigs;

/// <summary>The kubeconfigs kubectl reads when it is told of none.</summary>
internal static class UsualFiles
{
    /// <returns>Empty: there is none.</returns>
    /// <exception cref="KubeConfigException">KUBECONFIG names files, and none of them is there.</exception>
    public static ImmutableArray<string> Find()
    {
        if (Environment.GetEnvironmentVariable("KUBECONFIG") is { Length: > 0 } named)
        {
            ImmutableArray<string> there = [.. named.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries).Where(File.Exists)];
            return there is not [] ? there : throw new KubeConfigException($"KUBECONFIG is '{named}', but there is no such file");
        }
        var usual = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".kube", "config");
        return File.Exists(usual) ? [usual] : [];
    }
}
