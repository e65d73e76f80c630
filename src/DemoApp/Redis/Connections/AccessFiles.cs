namespace DemoApp.Redis.Connections;

/// <summary>
/// Files with what a connection string has no place for. They are read for each new connection, so their contents may be replaced at any
/// time, as Kubernetes does with a mounted Secret.
/// </summary>
/// <param name="User">The user's name; null: the one in the connection string.</param>
/// <param name="Password">The password or token; null: the one in the connection string.</param>
/// <param name="Ca">Certificates (PEM) of the authorities to trust instead of the system's.</param>
/// <param name="Certificate">The client's certificate (PEM), followed by its chain if it has one.</param>
/// <param name="Key">The key of that certificate (PEM); null: it is in the same file.</param>
internal sealed record AccessFiles(
    string? User = null, string? Password = null, string? Ca = null, string? Certificate = null, string? Key = null)
{
    // The settings beside Clusters:n:Testdb.
    public const string UserSetting = "TestdbUserFile";
    public const string PasswordSetting = "TestdbPasswordFile";
    public const string CaSetting = "TestdbCaFile";
    public const string CertificateSetting = "TestdbCertificateFile";
    public const string KeySetting = "TestdbKeyFile";

    public static AccessFiles None { get; } = new();

    /// <summary>The same with the contents in place of the paths.</summary>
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

    /// <summary>Editors end a file with a line break, which is not part of a password.</summary>
    private static string? Line(string setting, string? file) => Text(setting, file)?.TrimEnd('\r', '\n');
}
