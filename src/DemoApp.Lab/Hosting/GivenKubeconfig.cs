using System.Text.RegularExpressions;
using k8s;
using k8s.Exceptions;
using k8s.KubeConfigModels;
using YamlDotNet.Core;

namespace DemoApp.Lab.Hosting;

/// <summary>Reads the kubeconfig of Lab:Kubeconfig: its first contexts, in the file's order, are the lab's clusters.</summary>
internal static partial class GivenKubeconfig
{
    /// <summary>A rec names a StatefulSet, whose pods carry the name and a hash of eleven letters in a label.</summary>
    private const int LongestName = 52;

    /// <param name="path">Full path of the file.</param>
    /// <param name="count">How many clusters the lab has.</param>
    /// <param name="mistakes">Whatever keeps the file from being used is added to it, each in one line.</param>
    public static IReadOnlyList<GivenContext> Read(string path, int count, ICollection<string> mistakes)
    {
        if (Load(path, mistakes) is not { } config)
        {
            return [];
        }

        var names = (config.Contexts ?? []).Select(c => c.Name ?? "").ToArray();
        if (names.Length < count)
        {
            mistakes.Add($"Lab:Kubeconfig {path} has {Contexts(names)}, but Lab:Clusters is {count}. Each cluster needs its own context.");
            return [];
        }

        var contexts = names.Take(count).Select(name => Context(config, path, name, mistakes)).OfType<GivenContext>().ToArray();
        foreach (var same in contexts.GroupBy(c => c.Server).Where(g => g.Count() > 1))
        {
            mistakes.Add(
                $"Lab:Kubeconfig {path}: contexts {string.Join(" and ", same.Select(c => c.Name))} have the same API server "
                    + $"{same.Key}. Each cluster needs its own.");
        }

        return contexts;
    }

    /// <summary>Returns whether the text can name a rec or a database.</summary>
    public static bool IsName(string text) => text.Length <= LongestName && RecName().IsMatch(text);

    /// <summary>Makes the name one word for a POSIX shell, or for PowerShell on Windows, because the line is there to be copied.</summary>
    private static string Quoted(string name)
    {
        var apostrophe = OperatingSystem.IsWindows() ? "''" : @"'\''";
        return PlainWord().IsMatch(name) ? name : $"'{name.Replace("'", apostrophe, StringComparison.Ordinal)}'";
    }

    private static K8SConfiguration? Load(string path, ICollection<string> mistakes)
    {
        try
        {
            return KubernetesClientConfiguration.LoadKubeConfig(new FileInfo(path));
        }
        catch (Exception e) when (e is KubeConfigException or YamlException or IOException or UnauthorizedAccessException
            or ArgumentException)
        {
            mistakes.Add(File.Exists(path)
                ? $"Lab:Kubeconfig {path} cannot be read as a kubeconfig: {OneLine(e)}"
                : $"Lab:Kubeconfig is '{path}', but there is no such file.");
            return null;
        }
    }

    private static GivenContext? Context(K8SConfiguration config, string path, string name, ICollection<string> mistakes)
    {
        if (!IsName(name))
        {
            mistakes.Add(
                $"Lab:Kubeconfig {path}: context \"{name}\" is not a valid name for a rec: at most {LongestName} of a-z, 0-9 and '-', "
                + $"starting with a letter. Rename it: kubectl config rename-context {Quoted(name)} NEW");
            return null;
        }

        try
        {
            return new(name, KubernetesClientConfiguration.BuildConfigFromConfigObject(config, name));
        }
        catch (Exception e) when (e is KubeConfigException or YamlException or IOException or ArgumentException or FormatException
            or InvalidOperationException)
        {
            mistakes.Add($"Lab:Kubeconfig {path}: context {name} cannot be used: {OneLine(e)}");
            return null;
        }
    }

    private static string Contexts(string[] names) =>
        names.Length == 0 ? "no context" : $"the context{(names.Length == 1 ? "" : "s")} {string.Join(", ", names)}";

    private static string OneLine(Exception e) => e.Message.ReplaceLineEndings(" ");

    [GeneratedRegex("^[a-z]([-a-z0-9]*[a-z0-9])?$", RegexOptions.CultureInvariant | RegexOptions.NonBacktracking)]
    private static partial Regex RecName();

    [GeneratedRegex(@"^[A-Za-z0-9_@%+=:,./-]+\z", RegexOptions.CultureInvariant | RegexOptions.NonBacktracking)]
    private static partial Regex PlainWord();
}

/// <summary>A context of the kubeconfig the lab was given: a cluster that is there already.</summary>
/// <param name="Name">Of the context, and so of the cluster and its rec.</param>
/// <param name="Client">How its API server is reached.</param>
internal sealed record GivenContext(string Name, KubernetesClientConfiguration Client)
{
    public Uri Server => new(Client.Host);
}
