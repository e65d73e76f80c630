namespace DemoApp.Tester.Proxy;

/// <summary>Makes the application trust the authority of the proxies' certificate.</summary>
internal static class TlsTrust
{
    public const string FileVariable = "REDIS_CA_FILE";

    /// <summary>Debian, Red Hat, and Alpine or macOS keep their authorities in these files.</summary>
    private static readonly string[] SystemBundles =
        ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem"];

    /// <summary>Returns the variables for the application. It writes their files beside the authority's.</summary>
    public static Dictionary<string, string> CreateVariables(string authorityFile) => new()
    {
        [FileVariable] = authorityFile,
        ["NODE_EXTRA_CA_CERTS"] = Extend("NODE_EXTRA_CA_CERTS", authorityFile, []),
        ["SSL_CERT_FILE"] = Extend("SSL_CERT_FILE", authorityFile, SystemBundles),
    };

    /// <summary>A variable names one file, and the application still needs the authorities that it trusted without the test.</summary>
    private static string Extend(string variable, string authorityFile, string[] defaults)
    {
        var trusted = defaults.Prepend(Environment.GetEnvironmentVariable(variable)).FirstOrDefault(File.Exists);
        var bundle = Path.Combine(Path.GetDirectoryName(authorityFile)!, $"{variable}.pem");
        File.WriteAllLines(bundle, [File.ReadAllText(authorityFile), trusted is null ? "" : File.ReadAllText(trusted)]);
        return bundle;
    }
}
