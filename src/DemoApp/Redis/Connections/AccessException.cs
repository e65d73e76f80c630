namespace DemoApp.Redis.Connections;

/// <summary>It is not known how to connect.</summary>
internal sealed class AccessException : Exception
{
    public AccessException(string message)
        : base(message)
    {
    }

    /// <param name="setting">Names a file that is of no use.</param>
    /// <param name="fault">Ends the sentence "The file …".</param>
    public AccessException(string setting, string fault, Exception? cause = null)
        : base($"the file of {setting} {fault}", cause) => (Setting, Fault) = (setting, fault);

    /// <summary>Null: it is not about a file.</summary>
    public string? Setting { get; }

    public string? Fault { get; }
}
