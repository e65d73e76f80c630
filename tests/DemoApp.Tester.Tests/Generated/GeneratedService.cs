namespace DemoApp.Tester.Tests.Generated;

/// <param name="Time">How many seconds it takes after its steps.</param>
internal sealed record ServicePage(double Time, params ServiceStep[] Steps)
{
    public override string ToString() => $"{string.Join(", ", Steps)}, {Time} s";
}

/// <summary>A service that a seed builds from pages. Each step of a page draws its kind, sender, lookup and error handling alone.</summary>
internal sealed record GeneratedService(int Seed, bool HasId, params ServicePage[] Pages)
{
    /// <summary>The only list that has a worker.</summary>
    public const string Queue = "jobs";

    public string Scenario { get; init; } = "outage";

    /// <summary>The scenarios after the first. Each gets a new process.</summary>
    public IReadOnlyList<string> LaterScenarios { get; init; } = [];

    /// <summary>Whether the keys of its carts and of its latest id have a random part, which is new in each process.</summary>
    public bool HasSessions { get; init; }

    public bool IsGet { get; init; }

    /// <summary>Whether the worker is started with <c>--worker</c>, and so has a port of its own.</summary>
    public bool IsDeclared { get; init; }

    /// <summary>How many seconds the worker needs before its steps.</summary>
    public double JobTime { get; init; } = 0.02;

    /// <summary>How many seconds lie between two batches.</summary>
    public double BatchTime { get; init; } = 0.7;

    /// <summary>The key whose size a timer reads, if any.</summary>
    public string? Gauge { get; init; }

    /// <summary>How many items a cart keeps, if it drops the oldest for a new one.</summary>
    public int? CartLimit { get; init; }

    /// <summary>How many seconds after a write a cart expires, if ever.</summary>
    public double? CartLifetime { get; init; }

    public IReadOnlyList<string> Ignored { get; init; } = [];

    public bool HasWorker => Pages.Any(Queues);

    public static GeneratedService Create(int seed)
    {
        var random = new Random(seed);
        var (hasId, isGet, isCareful) = (Toss(), random.Next(3) == 0, Toss());
        var cartLimit = Pick<int?>(null, null, 5, 30);
        ServicePage[] pages = [.. Enumerable.Range(0, Pick(1, 1, 2, 3)).Select(CreatePage)];
        // A slow worker would pause one page's commands for another's whole batch, which the test rightly doubts.
        var maxJobTime = pages.Count(Queues) > 1 && pages.Any(QueuesInBatches) ? 0.02 : double.MaxValue;
        return new(seed, hasId, pages)
        {
            Scenario = Pick("outage", "node-failure"),
            LaterScenarios = Pick<string[]>([], ["outage"], ["node-failure"]),
            HasSessions = Toss(),
            IsGet = isGet,
            IsDeclared = Toss(),
            JobTime = Math.Min(Pick(0.001, 0.02, 0.15, 0.3), maxJobTime),
            BatchTime = Pick(0.7, 1.5),
            Gauge = Pick(null, null, Pick(Pick(pages).Steps).Key),
            CartLimit = cartLimit,
            CartLifetime = Pick<double?>(null, null, 3, 60),
        };

        ServicePage CreatePage(int number)
        {
            while (true)
            {
                var steps = Enumerable.Range(0, Pick(1, 2, 3, 4)).Select(_ => CreateStep(number)).DistinctBy(step => step.Key).ToArray();
                if (steps.Any(step => step.Sender == Sender.Worker) && !steps.Any(step => step.Key == Queue))
                {
                    steps = [CreateStep(number, StepKind.Push), .. steps];
                }
                if (CanBeTested(steps, hasId) && !DropsWhatLooksLikeAFill(steps, isGet))
                {
                    return new(Pick(0, 0, 0, 0.1, 0.7), steps);
                }
            }
        }

        ServiceStep CreateStep(int page, StepKind? wanted = null)
        {
            // Some pages share a key with the first.
            var suffix = (char)('a' + (random.Next(3) == 0 ? 0 : page));
            var kind = wanted ?? Pick(Enum.GetValues<StepKind>());
            var step = new ServiceStep(kind, GetKey(kind, suffix), kind == StepKind.Latest ? OnError.Outbox : OnError.Drop);
            if (step.IsCache)
            {
                return isGet ? step : CreateStep(page);
            }
            var sender = Pick(Sender.Request, Sender.Request, Sender.Request, Sender.Task, Sender.Batch, Sender.Worker);
            if (!step.IsPromised)
            {
                return step with { Sender = sender == Sender.Worker ? sender : Sender.Request };
            }
            return step with
            {
                OnError = isCareful ? Pick(OnError.Fail, OnError.Outbox) : Pick(OnError.Fail, OnError.Outbox, OnError.Drop, OnError.Drop),
                Times = kind is StepKind.Record or StepKind.Count ? Pick(1, 1, 2) : 1,
                Sender = (kind, sender) is (StepKind.Push, Sender.Worker) ? Sender.Request : sender,
                Lookup = kind == StepKind.Cart ? Lookup.None : Pick(Lookup.None, Lookup.None, Lookup.Hit, Lookup.Miss),
                Replay = PickReplay(kind),
            };
        }

        // Only an id shows what a replay has stored. A cart of limited length does not promise to keep its items.
        Replay PickReplay(StepKind kind)
        {
            if (!hasId || kind is StepKind.Publish or StepKind.Count)
            {
                return Replay.Same;
            }
            var sound = Pick(Replay.Same, Replay.OtherCommand);
            if (kind == StepKind.Cart)
            {
                return cartLimit is not null ? sound : Pick(sound, Replay.FromEmpty, Replay.FromEmpty, Replay.FromStale);
            }
            if (kind == StepKind.Numbered && !isCareful)
            {
                return Pick(sound, Replay.Renumbered, Replay.Renumbered);
            }
            return isCareful ? sound : Pick(sound, sound, Replay.OtherKey, Replay.Expire, Replay.Delete);
        }

        bool Toss() => random.Next(2) == 0;

        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    public AppTestOptions GetOptions() => new(["app"])
    {
        Scenarios = [.. LaterScenarios.Prepend(Scenario).Select(name => Tester.Scenario.All.Single(known => known.Name == name))],
        Workers = HasWorker && IsDeclared ? ["worker"] : [],
        Ignored = Ignored,
        IsVerbose = true,
        MaxWait = TimeSpan.FromSeconds(3),
        // The jobs of one page wait behind those that another has queued during the fault, which makes them late and loses none.
        BackWithin = TimeSpan.FromSeconds(Pages.Count(Queues) > 1 ? 15 : 5),
        Requests = new([.. Pages.Select((_, number) => $"http://app/{number}/{(HasId ? "{id}" : "x")}")])
        {
            Method = IsGet ? HttpMethod.Get : HttpMethod.Post,
        },
    };

    public override string ToString() =>
        $"seed {Seed}, {string.Join(',', LaterScenarios.Prepend(Scenario))}, id: {HasId}, GET: {IsGet}, declared: {IsDeclared}, "
        + $"job: {JobTime} s, batch: {BatchTime} s, sessions: {HasSessions}, "
        + $"gauge: {Gauge}, carts: {CartLimit} items, {CartLifetime} s, {string.Join(" | ", Pages.AsEnumerable())}";

    private static bool Queues(ServicePage page) => page.Steps.Any(step => step.Key == Queue);

    private static bool QueuesInBatches(ServicePage page) => page.Steps.Any(step => step is { Key: Queue, Sender: Sender.Batch });

    private static string GetKey(StepKind kind, char suffix) => kind switch
    {
        StepKind.Lock or StepKind.ScriptLock => "lock:*",
        StepKind.Expire => "session:*",
        StepKind.Cache or StepKind.SlidingCache or StepKind.TaggedCache => $"page-{suffix}:*",
        StepKind.Record or StepKind.Claim => $"order-{suffix}:*",
        StepKind.Numbered => $"invoice-{suffix}:*",
        StepKind.Latest => $"latest-{suffix}",
        StepKind.Rotate => $"token-{suffix}:*",
        StepKind.Member => $"ids-{suffix}",
        StepKind.Cart => $"cart-{suffix}",
        StepKind.Push => Queue,
        StepKind.Publish => $"news-{suffix}",
        _ => $"count-{suffix}",
    };

    /// <summary>The test refuses an id that the service does not write, and without an id a URL whose requests send no command.</summary>
    private static bool CanBeTested(ServiceStep[] steps, bool hasId) => hasId
        ? steps.Any(step => step is { Sender: not Sender.Worker, Kind: not (StepKind.Count or StepKind.Expire) })
        : steps.Any(step => step.Sender == Sender.Request);

    /// <summary>The manual excuses what a GET writes after a miss, so such a write is never lost here.</summary>
    private static bool DropsWhatLooksLikeAFill(ServiceStep[] steps, bool isGet) => isGet && steps.OrderBy(step => step.Sender)
        .SkipWhile(step => step is not ({ IsCache: true } or { Lookup: Lookup.Miss, IsEvent: false }))
        .Any(step => step is { IsPromised: true, IsEvent: false, MayLose: true });
}
