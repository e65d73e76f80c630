namespace DemoApp.Cli;

/// <summary><c>demoapp check</c> got neither clusters nor a Redis server. With the same settings, the lab would start.</summary>
internal sealed class NothingToCheckException()
    : Exception("demoapp check needs --context NAME for each of your clusters, or --redis URL. The lab needs no check.");
