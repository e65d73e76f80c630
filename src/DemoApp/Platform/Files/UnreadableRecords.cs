using System.Text.Json;
using DemoApp.Platform.Background;

namespace DemoApp.Platform.Files;

/// <summary>Names each unreadable record in the log once, however often it is read. New damage after a correction is named again.</summary>
internal sealed partial class UnreadableRecords(ILogger logger)
{
    /// <summary>A reason may quote the record.</summary>
    private const int MaxReasonLength = 500;

    private readonly RepeatedProblems problems = new();

    /// <param name="name">Says where the record is, such as "ConfigMap demoapp-stop".</param>
    /// <param name="parse">Throws <see cref="JsonException"/> if the record is damaged.</param>
    /// <returns>Null if the record is damaged.</returns>
    public T? Read<T>(string name, Func<T> parse) where T : class
    {
        try
        {
            var record = parse();
            Remove(name);
            return record;
        }
        catch (JsonException e)
        {
            Add(name, e.Message);
            return null;
        }
    }

    public void Add(string name, string reason)
    {
        if (problems.IsNew(name))
        {
            Log.Skipped(logger, name, TypedText.Clean(reason, MaxReasonLength));
        }
    }

    public bool Contains(string name) => problems.Contains(name);

    public void Remove(string name) => problems.Clear(name);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Skipping the unreadable {Name}; correct or delete it. {Reason}")]
        public static partial void Skipped(ILogger logger, string name, string reason);
    }
}
