using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>The commands that one healthy request caused: the writes with its <c>{id}</c>, and for a probe all that followed it.</summary>
/// <param name="Commands">In the order in which they were sent.</param>
internal sealed record RequestTrace(RequestSample Request, List<Exchange> Commands, bool IsGet, bool IsProbe)
{
    /// <summary>When its <c>{id}</c> came back out of Redis; null if it did not.</summary>
    public TimeSpan? TakenAt { get; init; }

    /// <summary>When a worker or a subscriber on the application's own port got its job; null if none did.</summary>
    public TimeSpan? HandOverAt { get; init; }

    public bool HasToken(Exchange write) => write.Tokens.Contains(Request.Number);

    public List<Exchange> FindWithToken(Expectation write) => Commands.FindAll(command => write.Matches(command) && HasToken(command));

    public bool MayBeWorkers(Exchange write) => write.IsFromWorker || write.SentAt > HandOverAt;

    /// <summary>Whether nobody else can have made this write: it precedes the response and the job, or it is the id's first.</summary>
    public bool IsSurelyOwn(Exchange write) =>
        !MayBeWorkers(write) && (PrecedesResponse(write) || ReferenceEquals(write, Commands.Find(HasToken)));

    /// <summary>A worker's writes wait for its backlog, so they add to no total. A request may fill a second queue, though.</summary>
    public bool AddsToTotal(Exchange write) =>
        FindExcuse(write) is null && (!MayBeWorkers(write) || (write.IsPush && !OutlivesRequest(write)));

    public Excuse? FindExcuse(Exchange write)
    {
        if (FindExcuseOfCommand(write) is { } excuse)
        {
            return excuse;
        }
        if (IsLock(write))
        {
            return Excuse.Lock;
        }
        return IsFill(write) ? Excuse.Fill : null;
    }

    /// <summary>Returns the excuse that holds whoever has sent the write.</summary>
    public static Excuse? FindExcuseOfCommand(Exchange write) => write switch
    {
        { IsWork: false } => Excuse.Ignored,
        { IsUpkeep: true } => Excuse.Upkeep,
        _ => null,
    };

    private bool PrecedesResponse(Exchange command) => command.SentAt <= Request.EndedAt;

    /// <summary>Whether it belongs to the job, and not to the rest of the request.</summary>
    private bool OutlivesRequest(Exchange write) => write.IsFromWorker || (MayBeWorkers(write) && !PrecedesResponse(write));

    /// <summary>A key is a lock if its creator deletes it. A key that a worker or a timer deletes later may carry data.</summary>
    private bool IsLock(Exchange write)
    {
        var sameKey = Commands.FindAll(other => other.IsWrite && other.KeyHash == write.KeyHash);
        if (write is { IsSetIfAbsent: false, HasDeleted: false }
            || sameKey is not [{ IsSetIfAbsent: true } acquire, .., { HasDeleted: true } release])
        {
            return false;
        }
        return MayBeWorkers(acquire) || (!OutlivesRequest(release) && release.SentAt <= Request.EndedAt + RequestPause.Aftermath);
    }

    /// <summary>A cache stores the key that it has missed, and perhaps tags or a lock. A POST more likely checks for a duplicate.</summary>
    private bool IsFill(Exchange write)
    {
        var misses = Commands.Where(read => read.IsMiss && PrecedesResponse(read));
        return IsGet && misses.Any(miss => MayFill(write, miss)
            && Commands.Exists(store => store.Activity.Target == miss.Activity.Target && MayFill(store, miss)));

        bool MayFill(Exchange store, Exchange miss) =>
            store is { IsWrite: true, IsUpkeep: false, IsEvent: false, IsFetch: false }
            && store.SentAt >= miss.SentAt && !OutlivesRequest(store);
    }
}
