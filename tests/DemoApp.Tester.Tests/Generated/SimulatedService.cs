using DemoApp.Tester.Proxy;
using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;
using Steps = System.Collections.Generic.IEnumerable<System.TimeSpan>;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>A command of a step, for one request.</summary>
internal sealed record ServiceCall(RequestSample Request, ServiceStep Step, Exchange Command)
{
    public bool IsReplay { get; init; }

    /// <summary>What it takes its cart to hold; null if it reads the cart first.</summary>
    public ServiceCall[]? KnownItems { get; init; }
}

/// <summary>Writes the wire log and the requests of a generated service, and counts the writes that it loses.</summary>
internal sealed class SimulatedService : Simulation
{
    private const string SetIfAbsent = "SETNX", Release = "script release", Update = "script update";

    private readonly GeneratedService service;
    private readonly Random random;
    private readonly Queue<RequestSample> jobs = new();
    private readonly List<ServiceCall> batch = [], dropped = [];
    private readonly HashSet<long> accepted = [];
    private readonly Dictionary<string, SimulatedCart> carts = [];

    /// <summary>What Redis really holds. The rules never see it, except through a read-back.</summary>
    private readonly Dictionary<string, (HashSet<long> Tokens, TimeSpan? ExpiresAt)> keys = [];

    /// <summary>Each numbered record that Redis has stored, with its key.</summary>
    private readonly List<(ServiceCall Call, string Key)> numbered = [];

    private readonly Dictionary<string, int> counters = [];
    private readonly string session;

    /// <param name="previous">The process that this one follows after a restart.</param>
    public SimulatedService(GeneratedService service, SimulatedService? previous = null)
        : base(service.GetOptions(), previous)
    {
        (this.service, random) = (service, previous?.random ?? new(service.Seed));
        session = service.HasSessions ? $":{random.GetString("abcdefgHIJKLMN-_", 12)}" : "";
        Start(SendRequests());
        Start(service.HasWorker ? Work() : []);
        Start(service.Gauge is null ? [] : ReadGauge(service.Gauge));
        Start(SendBatches());
    }

    /// <summary>Each write that a successful response has promised, and that was dropped or overwritten.</summary>
    public List<ServiceCall> Lost =>
    [
        .. dropped.Concat(carts.Values.SelectMany(cart => cart.Lost)).Concat(Overwritten)
            .Where(call => call.Step.IsPromised && !IsRead(call.Command) && accepted.Contains(call.Request.Number)),
    ];

    /// <summary>Why no key can be read back, if that is so.</summary>
    public string? Obstacle { get; init; }

    private IEnumerable<ServiceCall> Overwritten => numbered
        .Where(record => !record.Call.Command.Tokens.All(keys[record.Key].Tokens.Contains)).Select(record => record.Call);

    private int WorkerNumber => service.IsDeclared ? 1 : 0;

    public override string ToString() => $"{service}";

    protected override Steps Serve(RequestSample request)
    {
        foreach (var call in GetCalls(request, Sender.Request))
        {
            yield return Jitter();
            if (TrySend(call))
            {
                continue;
            }
            if (call.Step.OnError == OnError.Fail)
            {
                Respond(request, 503);
                yield break;
            }
            RetryOrDrop(call);
        }
        yield return Jitter() + Seconds(GetPage(request).Time);
        accepted.Add(request.Number);
        batch.AddRange(GetCalls(request, Sender.Batch));
        Respond(request, 200);
        Start(Send(GetCalls(request, Sender.Task)));
    }

    protected override KeyContent Read(DatabaseKey key)
    {
        if (Obstacle is not null)
        {
            return KeyContent.Unread(Obstacle);
        }
        return new(keys.TryGetValue(key.Name, out var found) && !(found.ExpiresAt <= Now) ? found.Tokens : []);
    }

    private static string GetName(Exchange command) => $"{command.Activity.Target} {command.KeyHash}";

    private static bool IsRead(Exchange command) => command.Activity.Command is "GET" or "SCARD";

    private static string[] GetCommands(StepKind kind) => kind switch
    {
        StepKind.Lock or StepKind.ScriptLock => [SetIfAbsent],
        StepKind.Expire => ["EXPIRE"],
        StepKind.Cache => ["GET", "SETEX"],
        StepKind.SlidingCache => ["GETEX", "SETEX"],
        StepKind.TaggedCache => ["GET", "SETEX", "ZADD"],
        StepKind.Record or StepKind.Numbered or StepKind.Latest or StepKind.Cart => ["SET"],
        StepKind.Claim => [SetIfAbsent, Update],
        StepKind.Rotate => [SetIfAbsent, "UNLINK"],
        StepKind.Member => ["SADD"],
        StepKind.Push => ["RPUSH"],
        StepKind.Publish => ["PUBLISH"],
        _ => ["INCR"],
    };

    private static string GetOtherCommand(string name) => name switch
    {
        "SET" => "MSET",
        SetIfAbsent => "MSETNX",
        "RPUSH" => "LPUSH",
        _ => "script replay",
    };

    /// <summary>The id is in a key's name if that has a pattern and is not numbered, and otherwise in what the command stores.</summary>
    private static KeyWrite[] GetKeyWrites(Exchange command)
    {
        var effect = command.Activity.Command switch
        {
            "SET" or "SETEX" or "MSET" or SetIfAbsent or "MSETNX" => KeyEffect.Replace,
            "DEL" or "UNLINK" => KeyEffect.Delete,
            "EXPIRE" or "GETEX" => KeyEffect.Expire,
            Release or "SREM" => KeyEffect.Take,
            _ => KeyEffect.Add,
        };
        var write = new KeyWrite(effect, command.Activity.Target, GetName(command));
        var isInName = (write.Pattern.EndsWith('*') && !write.Pattern.Contains("invoice", StringComparison.Ordinal)) || !write.Stores;
        write = isInName ? write with { KeyTokens = command.Tokens } : write with { ValueTokens = command.Tokens };
        return command.IsWrite ? [write] : [];
    }

    private ServicePage GetPage(RequestSample request) => service.Pages[Options.Requests.Urls.ToList().IndexOf(request.Url)];

    private IEnumerable<ServiceCall> GetCalls(RequestSample request, Sender sender)
    {
        var steps = GetPage(request).Steps.Where(step => step.Sender == sender).ToList();
        foreach (var step in steps)
        {
            string[] lookup = step.Lookup == Lookup.None ? [] : ["GET"];
            foreach (var name in lookup.Concat(Enumerable.Repeat(step.Kind, step.Times).SelectMany(GetCommands)))
            {
                yield return Create(request, step, name);
            }
        }
        foreach (var step in steps.Where(step => step.Kind is StepKind.Lock or StepKind.ScriptLock))
        {
            yield return Create(request, step, step.Kind == StepKind.Lock ? "DEL" : Release);
        }
    }

    private ServiceCall Create(RequestSample request, ServiceStep step, string name)
    {
        var key = name is "ZADD" ? "tags" : step.Key;
        key += step.Kind is StepKind.Cart or StepKind.Latest ? session : "";
        var activity = new Activity(ActivityKind.Command, name, key) { Worker = step.Sender == Sender.Worker ? WorkerNumber : 0 };
        var number = name is "UNLINK" ? request.Number + 1_000_000 : request.Number;
        if (step.Kind == StepKind.Numbered && name is "SET")
        {
            number = counters[key] = counters.GetValueOrDefault(key) + 1;
        }
        return new(request, step, new(activity, 0, 0, Now)
        {
            IsWrite = name is not ("GET" or "PUBLISH"),
            IsPush = name is "RPUSH",
            IsSetIfAbsent = name is SetIfAbsent,
            IsEmpty = name is "GET" or "GETEX" && step.Lookup != Lookup.Hit,
            KeyHash = HashCode.Combine(key, key.EndsWith('*') ? number : 0),
            ScriptWrites = name switch { Release => ["DEL"], Update => ["DEL", "APPEND"], _ => [] },
            Tokens = service.HasId && name is not ("INCR" or "GET" or "EXPIRE" or "UNLINK") ? [request.Number] : [],
        });
    }

    /// <summary>Now and then a thread has to wait for the CPU.</summary>
    private TimeSpan Jitter() => TimeSpan.FromMilliseconds(random.Next(100) == 0 ? random.Next(50, 300) : random.Next(1, 8));

    private Steps Send(IEnumerable<ServiceCall> calls)
    {
        foreach (var call in calls)
        {
            yield return Jitter();
            if (!TrySend(call))
            {
                RetryOrDrop(call);
            }
        }
    }

    private void RetryOrDrop(ServiceCall call)
    {
        if (call.Step.OnError == OnError.Drop)
        {
            dropped.Add(call);
        }
        else
        {
            call = ToReplay(call);
            Start(Retry());
        }

        Steps Retry()
        {
            while (!TrySend(call))
            {
                yield return Seconds(0.3);
            }
        }
    }

    private ServiceCall ToReplay(ServiceCall call)
    {
        if (call.IsReplay || call.Command.Tokens is [])
        {
            return call;
        }
        var (replay, activity) = (call with { IsReplay = true }, call.Command.Activity);
        return call.Step.Replay switch
        {
            Replay.OtherCommand => replay with
            {
                Command = call.Command with { Activity = activity with { Command = GetOtherCommand(activity.Command) } },
            },
            Replay.OtherKey => DropFor(activity with { Target = $"spare-{activity.Target}" }),
            Replay.Expire => DropFor(activity with { Command = "EXPIRE" }),
            Replay.Delete => DropFor(activity with { Command = activity.Target.EndsWith('*') ? "DEL" : "SREM" }),
            Replay.FromEmpty => replay with { KnownItems = [] },
            Replay.FromStale => replay with { KnownItems = GetCart(call).Read(Now) },
            Replay.Renumbered => Renumber(),
            _ => replay,
        };

        ServiceCall Renumber()
        {
            counters.Remove(activity.Target);
            return replay;
        }

        ServiceCall DropFor(Activity other)
        {
            dropped.Add(call);
            var keyHash = other.Target == activity.Target ? call.Command.KeyHash : ~call.Command.KeyHash;
            return replay with { Command = call.Command with { Activity = other, KeyHash = keyHash, IsPush = false } };
        }
    }

    private SimulatedCart GetCart(ServiceCall call)
    {
        carts.TryAdd(call.Step.Key, new(service.CartLimit, service.CartLifetime * Seconds(1)));
        return carts[call.Step.Key];
    }

    /// <summary>A batch has one command for each list or set, and is otherwise a pipeline.</summary>
    private Steps SendBatches()
    {
        while (true)
        {
            yield return Seconds(service.BatchTime);
            if (Mode != ProxyMode.Serving)
            {
                dropped.AddRange(batch.Where(call => call.Step.OnError == OnError.Drop));
                var replays = batch.Where(call => call.Step.OnError != OnError.Drop).Select(ToReplay).ToList();
                batch.Clear();
                batch.AddRange(replays);
                continue;
            }
            var isJoined = batch.ToLookup(call => call.Command.Activity.Command is "RPUSH" or "SADD");
            var joined = isJoined[true].GroupBy(call => call.Command.Activity, (_, alike) => alike.ToArray());
            foreach (var calls in isJoined[false].Chunk(1).Concat(joined))
            {
                TrySend(calls);
            }
            batch.Clear();
        }
    }

    private Steps ReadGauge(string key)
    {
        var read = new Exchange(new(ActivityKind.Command, "SCARD", key), 0, 0, default) { IsEmpty = key == GeneratedService.Queue };
        while (true)
        {
            yield return Seconds(0.4);
            TrySend(read);
        }
    }

    private Steps Work()
    {
        var fetch = new Activity(ActivityKind.BlockingRead, "BLPOP", GeneratedService.Queue) { Worker = WorkerNumber };
        var queue = GetName(new(fetch, 0, 0, default) { KeyHash = HashCode.Combine(fetch.Target, 0L) });
        while (true)
        {
            yield return Mode == ProxyMode.Serving ? Jitter() : Seconds(0.2);
            if (Mode != ProxyMode.Serving)
            {
                continue;
            }
            var (timeoutAt, connection) = (Now + Seconds(1), -1 - Modes.Count);
            var id = Log.Begin(new(fetch, 0, connection, Now)
            {
                IsWrite = true,
                Queues = [fetch.Target],
                BlocksFor = Seconds(1),
                KeyWrites = [new(KeyEffect.Take, fetch.Target, queue)],
            });
            while (jobs.Count == 0 && Mode == ProxyMode.Serving && Now < timeoutAt)
            {
                yield return Seconds(0.002);
            }
            if (Mode != ProxyMode.Serving)
            {
                Log.End(id, sent => sent);
                continue;
            }
            jobs.TryDequeue(out var job);
            long[] taken = job is not null && service.HasId ? [job.Number] : [];
            keys.GetValueOrDefault(queue).Tokens?.ExceptWith(taken);
            Log.End(id, sent => sent with { RepliedAt = Now, IsEmpty = job is null, Taken = taken });
            foreach (var sleep in job is null ? [] : Send(GetCalls(job, Sender.Worker)).Prepend(Seconds(service.JobTime)))
            {
                yield return sleep;
            }
        }
    }

    /// <summary>Sends the calls as one command.</summary>
    private bool TrySend(params ServiceCall[] calls)
    {
        if (calls is [{ Step.Kind: StepKind.Cart } item])
        {
            return TryAddToCart(item);
        }
        if (!TrySend(calls[0].Command with { Tokens = [.. calls.SelectMany(call => call.Command.Tokens)] }))
        {
            return false;
        }
        foreach (var push in calls.Where(call => call.Command is { IsPush: true, Activity.Target: GeneratedService.Queue }))
        {
            jobs.Enqueue(push.Request);
        }
        numbered.AddRange(calls.Where(call => call is { Step.Kind: StepKind.Numbered, Command.Activity.Command: "SET" or "MSET" })
            .Select(call => (call, GetName(call.Command))));
        return true;
    }

    /// <summary>The read and the write are one step, as under a lock.</summary>
    private bool TryAddToCart(ServiceCall call)
    {
        if (Mode != ProxyMode.Serving)
        {
            return false;
        }
        var (cart, command) = (GetCart(call), call.Command);
        var stored = cart.Read(Now);
        if (call.KnownItems is null)
        {
            var read = command.Activity with { Command = "GET" };
            TrySend(command with { Activity = read, IsWrite = false, IsEmpty = stored is [], Tokens = [] });
        }
        var items = cart.Write(call.KnownItems ?? stored, call, Now);
        return TrySend(command with { Tokens = [.. items.SelectMany(item => item.Command.Tokens)] }, service.CartLifetime * Seconds(1));
    }

    private bool TrySend(Exchange command, TimeSpan? timeToLive = null)
    {
        if (Mode != ProxyMode.Serving)
        {
            return false;
        }
        command = command with { KeyWrites = [.. GetKeyWrites(command).Select(write => write with { TimeToLive = timeToLive })] };
        Store(command, Now + timeToLive);
        Log.End(Log.Begin(command with { Connection = Log.NextConnection(), SentAt = Now }), sent => sent with { RepliedAt = Now });
        return true;
    }

    private void Store(Exchange command, TimeSpan? expiresAt)
    {
        var (name, old) = (GetName(command), keys.GetValueOrDefault(GetName(command)).Tokens ?? []);
        keys[name] = command.Activity.Command switch
        {
            "GET" or "SCARD" or "PUBLISH" or "EXPIRE" or "GETEX" => (old, keys.GetValueOrDefault(name).ExpiresAt),
            "SET" or "SETEX" or "MSET" or SetIfAbsent or "MSETNX" => ([.. command.Tokens], expiresAt),
            "DEL" or "UNLINK" or Release => ([], null),
            "SREM" => ([.. old.Except(command.Tokens)], null),
            _ => ([.. old, .. command.Tokens], null),
        };
    }
}
