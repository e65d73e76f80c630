using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;
using Steps = System.Collections.Generic.IEnumerable<System.TimeSpan>;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>The clock, threads and requests of a simulated application. A thread is an iterator that yields its sleeps.</summary>
internal abstract class Simulation : TimeProvider
{
    private readonly PriorityQueue<IEnumerator<TimeSpan>, TimeSpan> threads = new();
    private readonly List<RequestSample> requests = [];
    private readonly HashSet<long> probes = [];
    private readonly List<(TimeSpan At, ProxyMode Mode)> modes = [];

    /// <summary>How many requests the processes before this one have got.</summary>
    private readonly long earlierRequests;

    /// <param name="previous">The process that this one follows after a restart.</param>
    protected Simulation(AppTestOptions options, Simulation? previous = null)
    {
        Options = options;
        Log = new(this) { Ignored = options.Ignored };
        (Now, earlierRequests) = (previous?.Now ?? default, (previous?.earlierRequests + previous?.requests.Count) ?? 0);
    }

    public AppTestOptions Options { get; }

    public WireLog Log { get; }

    public TimeSpan Now { get; private set; }

    public bool ArePaused { get; set; }

    public int? ExitCode { get; protected set; }

    public List<WorkerExit> WorkerExits { get; } = [];

    /// <summary>The probes are left out, as in <see cref="RequestLoad.Read"/>.</summary>
    public IReadOnlyList<RequestSample> Requests => requests.FindAll(request => !probes.Contains(request.Number));

    /// <summary>The modes from the fault on.</summary>
    public IReadOnlyList<(TimeSpan At, ProxyMode Mode)> Modes => modes;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    protected ProxyMode Mode => modes is [.., var last] ? last.Mode : ProxyMode.Serving;

    public override long GetTimestamp() => Now.Ticks;

    /// <summary>Looks for ids as <see cref="KeyReader"/> does, in what the simulation really holds.</summary>
    public Reading ReadBack(Func<List<Placement>, IEnumerable<Placement>> choose)
    {
        var wanted = choose(Log.Placements.Read(Now)).ToList();
        return Reading.Create(wanted, wanted.Select(placement => placement.Key).Distinct().ToDictionary(key => key, Read));
    }

    public void SetMode(ProxyMode mode) => modes.Add((Now, mode));

    public void Advance(TimeSpan duration)
    {
        var end = Now + duration;
        while (threads.TryPeek(out _, out var due) && due <= end && ExitCode is null)
        {
            Now = due;
            var thread = threads.Dequeue();
            if (thread.MoveNext())
            {
                threads.Enqueue(thread, Now + thread.Current);
            }
        }
        Now = end;
    }

    /// <summary>Sends one request, and waits for the commands that may follow its response.</summary>
    public RequestSample Probe(string url)
    {
        var index = requests.Count;
        Send(url);
        probes.Add(requests[index].Number);
        while (requests[index].IsOpen && ExitCode is null)
        {
            Advance(Rhythm.Burst);
        }
        Advance(RequestPause.Aftermath);
        return requests[index];
    }

    protected static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    protected virtual KeyContent Read(DatabaseKey key) => throw new NotSupportedException("It stores no id under a key.");

    protected void Start(Steps thread) => threads.Enqueue(thread.GetEnumerator(), Now);

    /// <summary>Requests each URL five times a second.</summary>
    protected Steps SendRequests()
    {
        var urls = Options.Requests.Urls;
        while (urls is not [])
        {
            yield return Seconds(0.2 / urls.Count);
            if (!ArePaused)
            {
                Send(urls[requests.Count % urls.Count]);
            }
        }
    }

    /// <summary>Returns the thread that serves the request. It ends with <see cref="Respond"/>.</summary>
    protected abstract Steps Serve(RequestSample request);

    protected void Respond(RequestSample request, int status) =>
        requests[(int)(request.Number - earlierRequests) - 1] = request with { EndedAt = Now, Status = status };

    private void Send(string url)
    {
        requests.Add(new(url, earlierRequests + requests.Count + 1, Now));
        Start(Serve(requests[^1]));
    }
}
