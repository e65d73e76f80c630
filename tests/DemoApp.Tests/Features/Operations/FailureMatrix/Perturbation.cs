namespace DemoApp.Tests.Features.Operations.FailureMatrix;

internal enum Mishap
{
    /// <summary>The call gets 500 for three seconds, and has no effect.</summary>
    Fails,

    /// <summary>The call takes effect, and the connection breaks before its reply.</summary>
    ReplyLost,

    /// <summary>The same happens to every retry for three seconds, so the replica never learns of the effect.</summary>
    AllRepliesLost,

    /// <summary>The call takes effect, and the caller of the operation disconnects before its reply.</summary>
    CallerLeaves,

    /// <summary>The call takes effect, and is the replica's last. A new replica starts.</summary>
    ReplicaDies,

    /// <summary>A person presses the emergency stop while the call is on its way.</summary>
    Stop,

    /// <summary>The call takes longer than a Lease lasts, while a second replica is running.</summary>
    StallsBesidePeer,

    /// <summary>The call takes effect, and is the replica's last. A person then presses the stop on a second replica.</summary>
    DiesAndPeerStops,
}

/// <summary>One cell of the matrix: what goes wrong, and at which call.</summary>
internal sealed record Perturbation(ApiCall Call, Mishap Mishap)
{
    public bool HasPeer => Mishap is Mishap.StallsBesidePeer or Mishap.DiesAndPeerStops;

    /// <summary>Leaves out what cannot differ from another cell: a read, for example, has no effect that could be lost.</summary>
    /// <param name="phase">The phase in which the call was first recorded.</param>
    public static IEnumerable<Perturbation> At(ApiCall call, Phase phase) =>
        from mishap in Enum.GetValues<Mishap>()
        where mishap switch
        {
            Mishap.Fails => true,
            _ when call.Target == "events" => false,
            Mishap.CallerLeaves => phase == Phase.Admission && !call.IsChange,
            Mishap.Stop => phase != Phase.Ended && (call.IsWrite || phase == Phase.Admission),
            Mishap.AllRepliesLost => call.IsChange || call is { IsRecord: true, Method: "POST" },
            Mishap.StallsBesidePeer or Mishap.DiesAndPeerStops => call.IsChange && phase == Phase.Running,
            _ => call.IsWrite,
        }
        select new Perturbation(call, mishap);

    public override string ToString() => $"{Mishap} at {Call}";
}
