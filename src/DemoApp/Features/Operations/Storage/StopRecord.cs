using System.Text.Json;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Background;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Operations.Storage;

/// <summary>Reads the emergency stop from its ConfigMap.</summary>
internal sealed partial class StopRecord(ILogger logger)
{
    public const string Key = "stop";

    private static readonly StoredJson Json = new(JsonSerializerOptions.Default);

    private readonly RepeatedProblems damagedVersions = new();

    /// <returns>Null if the ConfigMap was made by hand or is damaged. It must stop everything all the same.</returns>
    public OperationStop? Read(ClusterRecord record)
    {
        try
        {
            // A stop that is not kept would be written over the record.
            return record.Data.TryGetValue(Key, out var text) ? Json.Read<OperationStop>(text) with { Kept = true } : null;
        }
        catch (JsonException e)
        {
            if (damagedVersions.IsNew(record.Version))
            {
                Log.Unreadable(logger, record.Name, PlainText.Of(e.Message));
            }
            return null;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The ConfigMap {Name} is unreadable, but stops until it is lifted. {Reason}")]
        public static partial void Unreadable(ILogger logger, string name, string reason);
    }
}
