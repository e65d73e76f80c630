using DemoApp.Platform;

namespace DemoApp.Features.Board;

/// <summary>One team in <c>GET /api/v1/board</c>.</summary>
internal sealed class BoardRow(string name, Uri console, TeamStatus status, DateTimeOffset now)
{
    private static readonly TimeSpan StuckAfter = TimeSpan.FromMinutes(3);

    public string Name => name;

    public Uri Console => console;

    /// <summary>Whether the board's last poll got the team's progress.</summary>
    public bool Reachable => status.Failure is null;

    /// <summary>Whether the lab is unreachable, although the board has tried it and is not starting it over.</summary>
    public bool IsGone => status.Failure is { Problem: not LabProblem.Connecting } && !IsStartingOver;

    public bool HasStarted => Progress is { Step: not "connect" };

    /// <summary>The step's title, or why the team is on none. Null if the lab is unreachable.</summary>
    public string? StepTitle
    {
        get
        {
            if (IsStartingOver)
            {
                return "Starting over";
            }
            return Reachable ? LastStepTitle : null;
        }
    }

    public int? ShopStatus => Current?.ShopStatus;

    /// <summary>Null before the team has started, because its lab may have been waiting since yesterday.</summary>
    public double? SecondsOnStep => HasStarted && TimeOnStep is { } time ? Math.Floor(time.TotalSeconds) : null;

    public bool MayNeedHelp => HasWork && TimeOnStep >= StuckAfter && (HasStarted || AreOthersAhead);

    /// <summary>Whether the row has cells for the outage and the drills. A lab that has gone keeps them while they count.</summary>
    public bool ShowsResults => Reachable || Counted is { Outage: not null } or { Drills.Count: > 0 };

    public bool ShowsOutage => Counted?.Outage is { IsAbandoned: false };

    public LabProblem? Problem => Failure?.Problem;

    /// <summary>The problem in sentences.</summary>
    public string? Message
    {
        get
        {
            var unforgotten = IsOldLab && !IsStartingOver ? "Forget everything failed, so this is still the old lab." : null;
            return Join(unforgotten, DescribeLastSeen(), Failure?.Message) is { Length: > 0 } message ? message : null;
        }
    }

    /// <summary>The ended drills in words, such as "repaired in 2:05; damaged in 4:10, 2 hints".</summary>
    public string DrillSummary => string.Join("; ", Counted?.Drills.Select(Describe) ?? []);

    /// <summary>What the team's guide says is still missing. Before the class, every row would say the same.</summary>
    public string? Feedback => HasStarted && !IsStartingOver && Counted is not null ? Current?.Feedback?.Text : null;

    /// <summary>What became of the team's outage and drills, as far as the figures do not say it.</summary>
    public string Results => Join(Counted?.Outage is { IsAbandoned: true } ? "Start over ended its outage." : null, DrillSummary);

    /// <summary>The row's problem, and then its results. If the lab is unreachable, the row has those in a cell of their own.</summary>
    public string Note
    {
        get
        {
            if (!Reachable)
            {
                return IsStartingOver ? "Starting over." : Message!;
            }
            return Join(Message, Results);
        }
    }

    /// <summary>The last progress that was read. It stays while the lab is unreachable, so that the class's result is whole.</summary>
    public LabProgress? Progress => status.Progress;

    public StartOver? StartOver { get; init; }

    /// <summary>When a new lab was requested, unless that has succeeded. A later reset does not make up for it.</summary>
    internal DateTimeOffset? ForgetRequestedAt { get; init; }

    /// <summary>Where the team was at the last poll that succeeded. Null if none has.</summary>
    internal string? LastStepTitle => Progress switch
    {
        null => null,
        _ when IsOldLab => "Old lab",
        _ when !HasStarted => "Not started",
        var progress => progress.StepTitle,
    };

    /// <summary>The last progress if it is this team's, in this class. The row, the headline, the charts and the CSV use it.</summary>
    internal LabProgress? Counted => HasOwnProgress && !IsOldLab ? Progress : null;

    /// <summary>What the test clients got in the team's repaired outage. Null until its report has that.</summary>
    internal LabWaits? Waits { get; init; }

    /// <summary><see cref="BoardView"/> sets this, because it has all rows.</summary>
    internal bool AreOthersAhead { get; set; }

    /// <summary>Whether the team started three minutes ago or earlier.</summary>
    internal bool IsUnderWay => Counted is not null && Current?.Steps.Skip(1).Sum(step => step.Seconds) >= StuckAfter.TotalSeconds;

    /// <summary>Whether the last progress is this team's. A wrong address in teams.json shows another team's twice.</summary>
    private bool HasOwnProgress => Progress?.BelongsTo(name) == true;

    /// <summary>Whether the lab is older than the request to replace it. A request whose reply was lost may have worked.</summary>
    private bool IsOldLab => HasOwnProgress && now - ForgetRequestedAt < Progress!.Age + PollAge;

    private bool IsStartingOver => StartOver is { Status: StartOverStatus.Running };

    private bool HasWork => Current is { IsWaiting: false } && !IsStartingOver;

    private LabProgress? Current => Reachable ? Progress : null;

    private TimeSpan PollAge => NotNegative(now - status.At);

    /// <summary>The lab's clock and the board's are never compared.</summary>
    private TimeSpan? TimeOnStep => Current is { } progress ? NotNegative(progress.At - progress.Since) + PollAge : null;

    private LabException? Failure
    {
        get
        {
            if (Current is { Team: var team } && !HasOwnProgress)
            {
                return LabException.OtherTeam(team);
            }
            return status.Failure ?? (status.IsPasscodeRefused ? LabException.WrongPasscode() : null);
        }
    }

    private string? DescribeLastSeen()
    {
        if (status is not { Failure: not null, Progress: { } last })
        {
            return null;
        }
        var place = HasStarted ? $"at {last.StepTitle}" : "not started";
        return $"Last seen {ClockText.Format(PollAge.TotalSeconds)} ago, {place}.";
    }

    private static string Join(params IEnumerable<string?> sentences) =>
        string.Join(' ', sentences.Where(sentence => !string.IsNullOrEmpty(sentence)));

    /// <summary>A poll can end while the rows are being made, and a clock can be set back.</summary>
    private static TimeSpan NotNegative(TimeSpan time) => time < TimeSpan.Zero ? TimeSpan.Zero : time;

    private static string Describe(LabDrill drill)
    {
        var (outcome, preposition) = drill.Outcome switch
        {
            "workedAround" => ("worked around", "in"),
            "givenUp" => ("given up", "after"),
            "failed" => ("failed", "after"),
            var other => (other, "in"),
        };
        var hints = drill.Hints switch { 0 => "", 1 => ", 1 hint", var count => $", {count} hints" };
        return $"{outcome} {preposition} {ClockText.Format(drill.Seconds)}{hints}";
    }
}
