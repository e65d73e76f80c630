namespace DemoApp.Tester.Clients;

/// <summary>
/// The settings that get a client through a failover by Sentinel. The clients in tests/libraries/sentinel and DemoApp.Frameworks run
/// with exactly these. Null means that none is known to help.
/// </summary>
/// <param name="Timeout">Limits how long a request waits for the new master.</param>
/// <param name="HungMaster">Makes it leave a master that never responds.</param>
/// <param name="HungSentinel">Makes it ask the next Sentinel.</param>
/// <param name="Switchover">Makes it leave a master that lives, when the Sentinels name another.</param>
internal sealed record SentinelSettings(string? Timeout, string? HungMaster, string? HungSentinel, string? Switchover);
