using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Features.Applications;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Strategies;
using DemoApp.Features.Talk.Guidance;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Model;

/// <summary>The record of one run: its figures, and everything on one time axis. What is null was not seen.</summary>
/// <param name="Id">The time at which the run began, and its cluster.</param>
/// <param name="Mode">lab or real.</param>
/// <param name="Status">running, ended or stopped (the application ended before it).</param>
/// <param name="BeganAt">When the failure was started, or first seen.</param>
/// <param name="EndedAt">When the run ended. Null while it goes on.</param>
/// <param name="Ended">Why it is over, for people; null while it runs.</param>
/// <param name="Cause">What began it.</param>
/// <param name="By">Who; null: observed, as a break by kubectl is.</param>
/// <param name="Sites">The times and request counts of each cluster.</param>
/// <param name="Operations">The operations during the run.</param>
/// <param name="Start">The clusters at its begin.</param>
/// <param name="Events">What happened, in order.</param>
/// <param name="Cut">What was left out to fit, for people; null: nothing.</param>
internal sealed record Report(
    string Id, string Mode, string Status, DateTimeOffset BeganAt, DateTimeOffset? EndedAt, string? Ended, string Cause, string? By,
    ImmutableArray<SiteReport> Sites, WritesReport? Writes, ImmutableArray<OperationReport> Operations, ImmutableArray<ClusterStart> Start,
    ImmutableArray<TimelineEvent> Events, SecondColumns Seconds, string? Cut = null) : IJsonOnDeserialized
{
    /// <summary>The highest that this program reads. Grows when an older program could not read a record any more.</summary>
    public const int Newest = 3;

    /// <summary>The version of the record's format.</summary>
    public int Format { get; } = Newest;

    /// <summary>Those that met the outage, with their connections and commands as they were at its end. Older records have none.</summary>
    public ImmutableArray<ApplicationView> Applications { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The cause as pages show it.</summary>
    public string CauseLabel { get => field ?? Cause; init; }

    /// <summary>The same as the field ended, as data.</summary>
    public EndReason? EndReason { get; init; }

    /// <summary>Where the outage stood before the first event. It is derived when a report is read.</summary>
    [Derived, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OutageStatus? OutageAtStart { get; init; }

    /// <summary>The timeline of each cluster. It is derived when a report is read.</summary>
    [Derived, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<SiteBands>? Bands { get; init; }

    /// <summary>The figures that the page leads with. The durations are 0 if nothing was down, as with a cut link.</summary>
    [Derived, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HeadlineFigures? Headline { get; init; }

    /// <summary>The sentences to remember. Only a finished cluster recovery outside a lesson has them. They are derived on reading.</summary>
    [Derived, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Takeaways { get; init; }

    /// <summary>The id of the lesson that has caused the run, such as lose-one-pod. It is absent for other runs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Lesson { get; init; }

    /// <summary>What test clients got in the longest outage of the headline's cluster. It is absent if that was not measured.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OutageWaits? Waits { get; init; }

    /// <summary>The questions that attendees have answered, and that the run has decided. It is absent if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<Prediction>? Predictions { get; init; }

    /// <summary>The replicas of DemoApp whose requests and writes it has. It is absent if only one is known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReplicasReport? Replicas { get; init; }

    /// <summary>How many of the attendees' writes were checked. It is absent without writes, and in reports of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public WriteCoverage? WriteCoverage { get; init; }

    /// <summary>How often DemoApp restarted during the run. What happened meanwhile was not observed. It is absent if 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Restarts { get; init; }

    /// <summary>Says that a report of real clusters names no context and no other workload's pod. Earlier releases left them in.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Redacted { get; init; }

    /// <summary>Whether only presenters may read it. A run without a start does not say whether it had Kubernetes.</summary>
    internal bool IsPrivate => Mode == "real" && !Redacted && (Start.IsEmpty || Start.Any(cluster => cluster.Facts!.HasKubernetes));

    /// <summary>Only a stopped run has them, so that it can continue. They are stored, and the API leaves them out.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal RunCounts? Counts { get; init; }

    /// <summary>Whether there were writes, and nobody has asked for them again.</summary>
    internal bool HasOnlyUncheckedWrites => WriteCoverage is { Total: > 0, Checked: 0 } && Writes is not { LostOrMissing: > 0 };

    /// <inheritdoc cref="HeadlineFigures.WritesLost"/>
    internal long? WritesLost
    {
        get
        {
            var wasChecked = WriteCoverage is null ? Writes is not null : !HasOnlyUncheckedWrites;
            return wasChecked ? Writes?.LostOrMissing ?? 0 : null;
        }
    }

    /// <summary>Returns whether it was recorded on these clusters. A folder of reports may also have those of other setups.</summary>
    public bool IsAbout(IEnumerable<string> clusters, string mode) =>
        Mode == mode && Sites.Select(site => site.Site).ToHashSet().SetEquals(clusters);

    /// <summary>A lesson's break has the same cause as the talk's, so its label in a list names the lesson.</summary>
    public ReportSummary Summarize()
    {
        var label = LessonScript.Find(Lesson) is { } lesson ? $"{CauseLabel}, in the lesson “{lesson.Title}”" : CauseLabel;
        return new(Id, Mode, Status, BeganAt, EndedAt, Ended, Cause, By, [.. Start.Select(cluster => cluster.Name)], label, EndReason)
        {
            IsPrivate = IsPrivate,
        };
    }

    /// <summary>The site whose outage it is: the first that broke.</summary>
    public SiteReport? FirstBroken() => Sites.Where(site => site.Times.BrokenAt is not null).MinBy(site => site.Times.BrokenAt);

    void IJsonOnDeserialized.OnDeserialized()
    {
        var names = Sites.Select(site => site.Site).ToHashSet();
        if (names.Count != Sites.Length || names.Count != Seconds.Sites.Length || !names.SetEquals(Seconds.Sites.Select(site => site.Site)))
        {
            throw new JsonException("The fields sites and seconds.sites must have the same clusters, each once.");
        }
        // A run that begins with the first observation has no start.
        if (!names.IsSupersetOf(Start.Select(cluster => cluster.Name)))
        {
            throw new JsonException("The field start has a cluster that the field sites lacks.");
        }
    }
}

/// <param name="Total">How many ran during the run. One that has restarted counts twice.</param>
/// <param name="Incomplete">How many of them died or did not report in time.</param>
internal sealed record ReplicasReport(int Total, int Incomplete);

/// <summary>A run in the list of those kept.</summary>
/// <param name="Id">The report's id.</param>
/// <param name="Mode">lab or real.</param>
/// <param name="Status">running, ended or stopped.</param>
/// <param name="BeganAt">When the failure was started, or first seen.</param>
/// <param name="EndedAt">When the run ended. Null while it goes on.</param>
/// <param name="Ended">Why it is over, for people.</param>
/// <param name="Cause">What began it.</param>
/// <param name="By">Who began it. Null if it was only observed.</param>
/// <param name="Clusters">All clusters that were recorded.</param>
/// <param name="CauseLabel">The cause as pages show it.</param>
internal sealed record ReportSummary(
    string Id, string Mode, string Status, DateTimeOffset BeganAt, DateTimeOffset? EndedAt, string? Ended, string Cause, string? By,
    ImmutableArray<string> Clusters, string CauseLabel, EndReason? EndReason)
{
    /// <inheritdoc cref="Report.IsPrivate"/>
    internal bool IsPrivate { get; init; }
}

/// <param name="Site">The cluster's name.</param>
/// <param name="Seconds">Durations as attendees' requests measured them. The page's figures are in the report's headline.</param>
/// <param name="P50Ms">The median response time in milliseconds. Null without a request.</param>
/// <param name="P99Ms">The 99th percentile of the response times in milliseconds.</param>
internal sealed record SiteReport(string Site, SiteMarks Times, SiteDurations Seconds, RequestsReport Requests, double? P50Ms,
    double? P99Ms)
{
    /// <summary>The figures of this cluster. They are derived when a report is read.</summary>
    [Derived, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HeadlineFigures? Headline { get; init; }

    /// <summary>Null if the visitor measured nothing, as in reports of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public VisitorReport? Visitor { get; init; }
}

/// <summary>In seconds; null: not seen.</summary>
/// <param name="ToFirstFailure">Break → first request that failed.</param>
/// <param name="ToNotice">Break → first observation on the console that is not a healthy one.</param>
/// <param name="ToFailOver">First request that failed → first good one another way than by the site's own testdb.</param>
/// <param name="ToRepair">Break → the site's own testdb answers again, for good.</param>
/// <param name="Unserved">First request that failed → first good one.</param>
internal sealed record SiteDurations(double? ToFirstFailure, double? ToNotice, double? ToFailOver, double? ToRepair, double? Unserved)
{
    public static SiteDurations Of(SiteMarks marks) => new(
        FromBreak(marks, marks.FirstFailureAt), FromBreak(marks, marks.NoticedAt), Between(marks.FirstFailureAt, marks.FailedOverAt),
        FromBreak(marks, marks.RepairedAt), Between(marks.FirstFailureAt, marks.BackAt));

    /// <summary>The first sign of a break nobody told of says nothing of how long it took to come.</summary>
    private static double? FromBreak(SiteMarks marks, DateTimeOffset? to) =>
        !marks.IsTold && to == marks.BrokenAt ? null : Between(marks.BrokenAt, to);

    private static double? Between(DateTimeOffset? from, DateTimeOffset? to) =>
        from is { } begin && to is { } end ? Math.Round(Math.Max(0, (end - begin).TotalSeconds), 3) : null;
}

/// <summary>Requests by what they got, counted by whole seconds.</summary>
/// <param name="Total">The number of all requests.</param>
/// <param name="Ok">How many succeeded.</param>
/// <param name="Refused500">How many got 500.</param>
/// <param name="Silent504">How many got 504.</param>
/// <param name="Busy429">How many got 429.</param>
/// <param name="Other">How many got another error.</param>
internal sealed record RequestsReport(int Total, int Ok, int Refused500, int Silent504, int Busy429, int Other)
{
    public static RequestsReport Of(RequestCounts counts) =>
        new(counts.Total, counts.Ok, counts.Refused, counts.Silent, counts.Busy, counts.Other);
}

/// <summary>What became of attendees' writes in the run.</summary>
/// <param name="Acknowledged">How many writes the database confirmed during the run.</param>
/// <param name="NotHere">Missing at the last look, and not given up.</param>
/// <param name="Late">How many were missing, and then arrived.</param>
/// <param name="Lost">How many stayed missing from their own cluster's database.</param>
internal sealed record WritesReport(long Acknowledged, long NotHere, long Late, long Lost)
{
    /// <summary>
    /// How many writes the run could have lost: those that it acknowledged, and the earlier ones. The lost and the missing writes are among
    /// them. Reports of earlier releases lack it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Total { get; init; }

    /// <summary>
    /// How many more writes are missing, which were acknowledged before the replicas of this run started. Reports of version 0.7 and
    /// earlier lack it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Uncounted { get; init; }

    /// <summary>How many are missing, and may yet arrive.</summary>
    internal long StillMissing => NotHere + (Uncounted ?? 0);

    internal long LostOrMissing => Lost + StillMissing;
}

/// <param name="Id">The operation's id.</param>
/// <param name="Clusters">The clusters that it acted on.</param>
/// <param name="By">Who started it.</param>
/// <param name="StartedAt">When it was accepted.</param>
/// <param name="FinishedAt">When it ended. Null if it was still running.</param>
internal sealed record OperationReport(
    string Id, OperationKind Kind, OperationStatus Status, ImmutableArray<string> Clusters, string By, DateTimeOffset StartedAt,
    DateTimeOffset? FinishedAt)
{
    /// <summary>What it changed.</summary>
    public OperationSubject? Subject => Kind.Subject;
}
