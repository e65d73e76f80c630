using DemoApp.Redis;

namespace DemoApp.Features.Operations.Model;

/// <summary>What was observed of a database when all its pods were ready.</summary>
/// <param name="ReadyPods">The number of its pods.</param>
/// <param name="Connect">What a TCP connect got, which is Serving if it was accepted. Null if that was not observed.</param>
/// <param name="Ping">What a PING got, which is Refused for an error or a closed connection. Null if none was seen to be sent.</param>
internal sealed record DatabaseChecks(int ReadyPods, TestdbStatus? Connect = null, TestdbStatus? Ping = null)
{
    public static DatabaseChecks From(int readyPods, TestdbHealth health) => new(readyPods, health.Connect, health switch
    {
        { Talks: true } => TestdbStatus.Refused,
        { Connect: TestdbStatus.Refused or TestdbStatus.Silent } => null,
        { Connect: null, Status: TestdbStatus.Refused } => null,
        _ => health.Status,
    });
}
