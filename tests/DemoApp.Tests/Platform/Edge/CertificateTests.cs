using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DemoApp.Platform.Edge;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Running;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

[CiTier]
public sealed class CertificateTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-tls-").FullName;

    [Fact]
    public async Task Https_WithAGivenCertificate_ShowsItAndMakesTheCookiesSecure()
    {
        var (certificate, key, thumbprint) = Make();
        var program = new RunningApplication(
            "--Urls=https://127.0.0.1:0;http://127.0.0.1:0", $"--Kestrel:Certificates:Default:Path={certificate}", $"--Kestrel:Certificates:Default:KeyPath={key}");
        await using (program)
        {
            await program.InitializeAsync();
            string? shown = null;
            using var client = new HttpClient(new SocketsHttpHandler
            {
                AllowAutoRedirect = false, UseCookies = false,
                SslOptions = new SslClientAuthenticationOptions { RemoteCertificateValidationCallback = (_, given, _, _) => (shown = given!.GetCertHashString()).Length > 0 },
            }) { BaseAddress = program.Https };

            using var answer = await client.SignInAsync(RunningApplication.Passcode);

            Assert.Equal(thumbprint, shown);
            Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
            Assert.Contains("; secure", answer.Given(SignInCalls.Cookie), StringComparison.OrdinalIgnoreCase);
        }
    }

    [Fact]
    public void Certificate_MissingOrUnusable_IsOneSentenceWithItsKeyAndWithoutItsPassword()
    {
        var (certificate, key, _) = Make();
        File.WriteAllText(Path.Combine(folder, "garbage.pem"), "no certificate");
        (string Key, string Value)[][] wrong =
        [
            [],
            [("Path", Path.Combine(folder, "none.pem")), ("KeyPath", key)],
            [("Path", Path.Combine(folder, "garbage.pem")), ("KeyPath", key)],
            [("Path", certificate), ("KeyPath", Path.Combine(folder, "garbage.pem"))],
            [("Path", certificate), ("Password", "s3cret-of-the-pfx")],
        ];
        foreach (var settings in wrong)
        {
            var sentence = Assert.Single(Check(settings));
            Assert.Contains("Kestrel:Certificates:Default:Path", sentence, StringComparison.Ordinal);
            Assert.DoesNotContain("s3cret", sentence, StringComparison.Ordinal);
        }
        Assert.Empty(Check(("Path", certificate), ("KeyPath", key)));
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private static IEnumerable<string> Check(params (string Key, string Value)[] settings) => CertificateCheck.FindErrors(new ConfigurationBuilder().AddInMemoryCollection(
        [new("Urls", "https://localhost:8443"), .. settings.Select(s => KeyValuePair.Create($"Kestrel:Certificates:Default:{s.Key}", (string?)s.Value))])
        .Build());

    private (string Certificate, string Key, string Thumbprint) Make()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256);
        using var made = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        var (certificate, pem) = (Path.Combine(folder, "tls.crt"), Path.Combine(folder, "tls.key"));
        File.WriteAllText(certificate, made.ExportCertificatePem());
        File.WriteAllText(pem, key.ExportPkcs8PrivateKeyPem());
        return (certificate, pem, made.Thumbprint);
    }
}
