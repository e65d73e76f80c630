namespace DemoApp.Testing;

/// <summary>The programs that <c>./test.sh --ci</c> installs from conda-forge: Kubernetes, etcd and a current redis-server.</summary>
internal static class CondaTools
{
    /// <summary>Returns the program's full path. If it is missing, the test skips; with CI=true it fails.</summary>
    public static string Find(string program)
    {
        var path = Path.Combine(Environment.GetEnvironmentVariable("DEMOAPP_TOOLS") ?? DefaultPrefix(), "bin", program);
        if (!File.Exists(path))
        {
            MissingTool.Skip($"{path} is missing. Install micromamba and run ./test.sh --ci, which gets it from conda-forge");
        }
        return path;
    }

    private static string DefaultPrefix()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "DemoApp.sln")))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException($"No DemoApp.sln above {AppContext.BaseDirectory}.");
        }
        return Path.Combine(folder.FullName, ".tools");
    }
}
