using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>
/// The lab's certificate authority, its server certificate and the bearer tokens. Kept, so that an old kubeconfig stays valid: each is
/// made anew only where it is missing, damaged or about to expire, and the server certificate also if it lacks an address.
/// </summary>
/// <param name="Token">The presenter's, who may do everything.</param>
/// <param name="ViewerToken">The viewer's, who may look.</param>
/// <param name="ServiceAccountKey">PEM of the key that signs the tokens of ServiceAccounts.</param>
internal sealed record LabAuthority(
    string AuthorityPem, X509Certificate2 Server, string Token, string ViewerToken, string ServiceAccountKey)
{
    public const string AuthorityFile = "ca.pem";
    public const string TokenFile = "token";
    public const string ViewerTokenFile = "viewer-token";

    private const string AuthorityKeyFile = "ca.key";
    private const string ServerFile = "server.pem";
    private const string ServerKeyFile = "server.key";
    private const string AccountKeyFile = "sa.key";
    private static readonly TimeSpan Margin = TimeSpan.FromDays(30);

    /// <summary>What a bearer token is made of (RFC 6750).</summary>
    private static readonly SearchValues<char> TokenLetters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~+/=");

    /// <summary>The names of all files in pki/.</summary>
    public static IReadOnlyList<string> Files { get; } =
        [AuthorityFile, AuthorityKeyFile, ServerFile, ServerKeyFile, TokenFile, ViewerTokenFile, AccountKeyFile];

    /// <exception cref="IOException">The directory cannot be read or written.</exception>
    public static LabAuthority LoadOrCreate(LabDirectory directory, DateTimeOffset now)
    {
        var files = new PkiFiles(directory, now);
        using var authority = ReadAuthority(files, now);
        if (authority is not null && ReadServer(files, authority, now) is { } server)
        {
            return Whole(files, authority, server);
        }

        using var signing = (authority is null ? null : WithKey(files, authority)) ?? MakeAuthority(files, now);
        return Whole(files, signing, MakeServer(files, signing, now));
    }

    private static LabAuthority Whole(PkiFiles files, X509Certificate2 authority, X509Certificate2 server) => new(
        authority.ExportCertificatePem(), ForServing(server), files.ReadOrCreate(TokenFile, AsToken, NewToken),
        files.ReadOrCreate(ViewerTokenFile, AsToken, NewToken), files.ReadOrCreate(AccountKeyFile, AsKey, NewKey));

    private static X509Certificate2? ReadAuthority(PkiFiles files, DateTimeOffset now)
    {
        var kept = files.Read(AuthorityFile, pem => X509Certificate2.CreateFromPem(pem) is var ca && ca.IsSignedBy(ca) ? ca : null);
        return IsGood(kept, now) ? kept : null;
    }

    private static X509Certificate2? ReadServer(PkiFiles files, X509Certificate2 authority, DateTimeOffset now)
    {
        using var kept = files.Read(
            ServerFile, pem => X509Certificate2.CreateFromPem(pem) is var server && server.IsSignedBy(authority) ? server : null);
        return IsGood(kept, now) && kept.HasAllAddresses() ? WithKey(files, kept, ServerKeyFile) : null;
    }

    private static X509Certificate2? WithKey(PkiFiles files, X509Certificate2 certificate, string file = AuthorityKeyFile) =>
        files.Read(file, key => X509Certificate2.CreateFromPem(certificate.ExportCertificatePem(), key));

    private static X509Certificate2 MakeAuthority(PkiFiles files, DateTimeOffset now) =>
        Written(files, LabCertificates.CreateAuthority(now), AuthorityFile, AuthorityKeyFile);

    private static X509Certificate2 MakeServer(PkiFiles files, X509Certificate2 authority, DateTimeOffset now) =>
        Written(files, LabCertificates.CreateServer(authority, now), ServerFile, ServerKeyFile);

    private static X509Certificate2 Written(PkiFiles files, X509Certificate2 made, string file, string keyFile)
    {
        files.Write(file, made.ExportCertificatePem());
        using var key = made.GetECDsaPrivateKey()!;
        files.Write(keyFile, key.ExportPkcs8PrivateKeyPem());
        return made;
    }

    private static bool IsGood([NotNullWhen(true)] X509Certificate2? certificate, DateTimeOffset now) =>
        certificate?.NotAfter.ToUniversalTime() > (now + Margin).UtcDateTime;

    private static string? AsToken(string text) => text.Length > 0 && !text.AsSpan().ContainsAnyExcept(TokenLetters) ? text : null;

    private static string NewToken() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(24));

    private static string AsKey(string pem)
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(pem);
        return pem;
    }

    private static string NewKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportPkcs8PrivateKeyPem();
    }

    /// <summary>Windows' TLS takes no key that lives in memory only.</summary>
    public static X509Certificate2 ForServing(X509Certificate2 certificate) =>
        OperatingSystem.IsWindows()
            ? X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), null)
            : certificate;
}
