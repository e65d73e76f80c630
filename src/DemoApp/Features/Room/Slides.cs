namespace DemoApp.Features.Room;

/// <summary>The names of a talk's slides. They are strings, so that a later release's story with other slides stays readable.</summary>
internal static class Slides
{
    public const string AskPods = "ask-pods";
    public const string ResultPods = "result-pods", Defaults = "defaults", Timeout = "timeout", AskConnections = "ask-connections";
    public const string OneConnection = "one-connection", ResultConnections = "result-connections", Hedging = "hedging";
}
