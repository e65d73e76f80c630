using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DemoApp.Hosting;

/// <summary>
/// On Linux, .NET parses all of the system's root certificates before it builds its first chain, even with a custom trust store, and
/// TLS with an API server needs a chain. That takes a quarter of a second. Early in the start a core is free for it.
/// </summary>
internal static class SystemCertificates
{
    public static void LoadInBackground()
    {
        if (OperatingSystem.IsLinux())
        {
            // A foreground thread: a start that fails must not exit in the middle of an OpenSSL call.
            new Thread(Load) { Name = "Root certificates" }.Start();
        }
    }

    private static void Load()
    {
        try
        {
            using var store = new X509Store(StoreName.CertificateAuthority, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
            // Both stores are filled in one pass. This one is nearly always empty, so nothing is copied.
            foreach (var certificate in store.Certificates)
            {
                certificate.Dispose();
            }
        }
        catch (Exception e) when (e is CryptographicException or IOException or UnauthorizedAccessException)
        {
            // Whatever needs the certificates tries again and reports the error.
        }
    }
}
