using DemoApp.Platform.Settings;

namespace DemoApp.Redis.Connections;

/// <summary>
/// The paths of files with credentials and certificates. The files are read for each new connection, so they can be replaced at any time,
/// as Kubernetes does with a mounted Secret.
/// </summary>
/// <param name="User">The user name; null to use the one in the connection string.</param>
/// <param name="Password">The password or token; null to use the one in the connection string.</param>
/// <param name="Ca">Certificates (PEM) of the authorities to trust instead of the system's.</param>
/// <param name="Certificate">The client's certificate (PEM), followed by its chain if it has one.</param>
/// <param name="Key">The certificate's private key (PEM); null if it is in the certificate's file.</param>
internal sealed record AccessFiles(
    string? User = null, string? Password = null, string? Ca = null, string? Certificate = null, string? Key = null)
{
    // These settings are siblings of Clusters:n:Testdb.
    public const string UserSetting = "TestdbUserFile";
    public const string PasswordSetting = "TestdbPasswordFile";
    public const string CaSetting = "TestdbCaFile";
    public const string CertificateSetting = "TestdbCertificateFile";
    public const string KeySetting = "TestdbKeyFile";

    public static AccessFiles None { get; } = new();

    /// <summary>Returns a copy that holds the files' contents instead of their paths.</summary>
    /// <exception cref="AccessException">A file cannot be read.</exception>
    public AccessFiles Read() => this == None ? None : new(
        Line(UserSetting, User), Line(PasswordSetting, Password), Text(CaSetting, Ca), Text(CertificateSetting, Certificate),
        Text(KeySetting, Key));

    private static string? Text(string setting, string? file)
    {
        try
        {
            return file is null ? null : File.ReadAllText(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new AccessException(setting, "cannot be read", error);
        }
    }

    private static string? Line(string setting, string? file) => SecretText.Read(Text(setting, file));
}
