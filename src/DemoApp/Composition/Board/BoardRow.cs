namespace DemoApp.Composition.Board;

/// <summary>One team in <c>GET /api/v1/board</c>.</summary>
internal sealed class BoardRow(string name, Uri console, TeamStatus status, DateTimeOffset now)
{
    private static readonly TimeSpan StuckAfter = TimeSpan.FromMinutes(3);

    public string Name => name;

    public Uri Console => console;

    /// <summary>Whether the board's last poll got the team's progress.</summary>
    public bool Reachable => status.Failure is null;

    public int? ShopStatus => Current?.ShopStatus;

    public double? SecondsOnStep => TimeOnStep is { } time ? Math.Floor(time.TotalSeconds) : null;

    public bool MayNeedHelp => Current is { IsWaiting: false } && TimeOnStep >= StuckAfter;

    public LabProblem? Problem => Failure?.Problem;

    /// <summary>The problem in sentences.</summary>
    public string? Message
    {
        get
        {
            if (status is not { Failure: { } failure, Progress: { } last })
            {
                return Failure?.Message;
            }
            return $"Last seen {FormatClock((now - status.At).TotalSeconds)} ago, at {last.StepTitle}. {failure.Message}";
        }
    }

    /// <summary>The ended drills in words, such as "repaired in 2:05; damaged in 4:10, 2 hints".</summary>
    public string DrillSummary => string.Join("; ", Progress?.Drills.Select(Describe) ?? []);

    /// <summary>The last progress that was read. It stays while the lab is unreachable, so that the class's result is whole.</summary>
    public LabProgress? Progress => status.Progress;

    public StartOver? StartOver { get; init; }

    private LabProgress? Current => Reachable ? Progress : null;

    /// <summary>The lab's clock and the board's are never compared.</summary>
    private TimeSpan? TimeOnStep => Current is { } progress ? (progress.At - progress.Since) + (now - status.At) : null;

    private LabException? Failure => status.Failure ?? (status.IsPasscodeRefused ? LabException.WrongPasscode() : null);

    private static string Describe(LabDrill drill)
    {
        var (outcome, preposition) = drill.Outcome switch
        {
            "workedAround" => ("worked around", "in"),
            "givenUp" => ("given up", "after"),
            "failed" => ("failed", "after"),
            var other => (other, "in"),
        };
        var time = drill.Seconds is { } seconds ? $" {preposition} {FormatClock(seconds)}" : "";
        var hints = drill.Hints switch { 0 => "", 1 => ", 1 hint", var count => $", {count} hints" };
        return outcome + time + hints;
    }

    private static string FormatClock(double seconds) => $"{(long)seconds / 60}:{(long)seconds % 60:00}";
}
