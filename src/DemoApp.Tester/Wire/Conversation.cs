namespace DemoApp.Tester.Wire;

/// <summary>A request that waits for its reply.</summary>
/// <param name="Id">Its exchange in the log.</param>
internal sealed record PendingRequest(RedisCommand Command, long Id, TimeSpan SentAt, bool Blocks, InjectedError? Error);

/// <summary>What the proxy knows about a request, and does with it.</summary>
/// <param name="Pops">Whether it is a script that takes elements from a queue.</param>
internal sealed record Handling(bool IsForwarded, bool IsWrite, bool Pops, long[] Tokens, InjectedError? Error, bool Pushes = false)
{
    /// <inheritdoc cref="Exchange.ScriptWrites"/>
    public string[] ScriptWrites { get; init; } = [];

    /// <inheritdoc cref="Exchange.KeyWrites"/>
    public KeyWrite[] KeyWrites { get; init; } = [];
}

/// <summary>Matches one connection's replies to its requests, through pipelines, transactions and pub/sub, and logs the outcome.</summary>
internal sealed class Conversation(WireLog log, int cluster, int node = 0, int worker = 0)
{
    private readonly Lock gate = new();
    private readonly int connection = log.NextConnection();
    private readonly Queue<PendingRequest> pending = new();
    private readonly List<PendingRequest> queued = [];
    private readonly Dictionary<(string Command, string Channel), long> subscriptions = [];
    private int database;
    private int? missingConfirmations;
    private long? tracking;
    private bool isResp3, areRepliesOff, skipsReply, isClosed, fetchesJobs;

    public bool IsInTransaction { get; private set; }

    /// <inheritdoc cref="Exchange.HungUpAt"/>
    public TimeSpan? HungUpAt { get; set; }

    public bool IsBlocked
    {
        get
        {
            lock (gate)
            {
                return pending.TryPeek(out var first) && first.Blocks;
            }
        }
    }

    public void OnRequest(RedisCommand command, Handling handling)
    {
        lock (gate)
        {
            if (command.Is("CLIENT", "SETINFO") && command[2].Equals("LIB-NAME", StringComparison.OrdinalIgnoreCase))
            {
                log.Library ??= command[3];
            }
            if (command.Is("SENTINEL", "GET-MASTER-ADDR-BY-NAME") || command.Is("SENTINEL", "MASTER"))
            {
                log.RequestedMaster = command[2];
            }
            if (isClosed)
            {
                return;
            }
            var (activity, blocksFor) = command.Classify(mayBlock: !IsInTransaction);
            IsInTransaction = command.Name is "MULTI" || (IsInTransaction && command.Name is not ("EXEC" or "DISCARD" or "RESET"));
            database = command.Name is "SELECT" or "RESET" ? (int)command.Number(1) : database;
            var exchange = Create(activity) with
            {
                Database = database,
                IsForwarded = handling.IsForwarded,
                IsWrite = handling.IsWrite,
                IsSetIfAbsent = command.IsSetIfAbsent,
                IsConfigProbe = command.IsConfigProbe,
                KeyHash = command.KeyHash,
                IsPush = handling.Pushes,
                ScriptWrites = handling.ScriptWrites,
                ScriptKeys = handling.Pushes ? command.ScriptKeys : [],
                Tokens = handling.Tokens,
                KeyWrites = handling.KeyWrites,
                Queues = command.FindQueues(handling.Pops),
                BlocksFor = blocksFor,
            };
            fetchesJobs |= exchange.IsFetch;
            if (ExpectsReply(command))
            {
                pending.Enqueue(new(command, log.Begin(exchange), exchange.SentAt, blocksFor is not null, handling.Error));
            }
            else if (handling.IsForwarded)
            {
                // The server does not tell the outcome, so the command counts as done.
                Complete(log.Begin(exchange), handling.Error?.Text);
            }
        }
    }

    /// <returns>The request that this is the reply to; null for what belongs to pub/sub or to no request.</returns>
    public PendingRequest? OnReply(RespValue reply)
    {
        lock (gate)
        {
            if (isClosed || TryHandlePush(reply) || !pending.TryDequeue(out var request))
            {
                return null;
            }
            if (request.Error?.Replaces(reply) is false)
            {
                request = request with { Error = null };
            }
            var (name, error) = (request.Command.Name, request.Error?.Text ?? ReadError(request.Command, reply));
            if (reply is { Type: '+', Text: "QUEUED" })
            {
                queued.Add(request);
                return request;
            }
            if (name is "EXEC" or "DISCARD" or "RESET")
            {
                EndTransaction(reply.Items, name is "EXEC" ? error : null);
            }
            if (error is null)
            {
                UpdateState(request.Command, reply);
            }
            Complete(request, error, name is "EXEC" ? null : reply);
            return request;
        }
    }

    /// <summary>Ends everything that is open. Later calls have no effect.</summary>
    public void Close(bool byClient)
    {
        lock (gate)
        {
            isClosed = true;
            EndTracking(isOnPurpose: false);
            if (!pending.Any(request => request.Command.Name is "EXEC"))
            {
                // The server discards a transaction whose EXEC it never got.
                EndTransaction([], error: null);
            }
            foreach (var refused in pending.Where(request => request.Error is { OnlyIfScriptWrites: false }))
            {
                // The server never got the command, although the client has not read the error.
                Complete(refused.Id, refused.Error!.Text);
            }
            foreach (var id in queued.Concat(pending).Select(request => request.Id).Concat(subscriptions.Values))
            {
                log.End(id, exchange => exchange with { IsEndedByClient = byClient, HungUpAt = HungUpAt });
            }
        }
    }

    private static string? ReadError(RedisCommand command, RespValue reply) =>
        reply.Error is { } error ? Passwords.HideInError(error, command.Password) : null;

    private void UpdateState(RedisCommand command, RespValue reply)
    {
        if (command.Name is "HELLO" or "RESET")
        {
            isResp3 = reply.Type == '%';
        }
        if (command.Name is "RESET")
        {
            subscriptions.Keys.ToList().ForEach(Unsubscribe);
            EndTracking(isOnPurpose: true);
        }
        if (command.Is("CLIENT", "TRACKING") && command[2].Equals("ON", StringComparison.OrdinalIgnoreCase))
        {
            tracking ??= BeginLasting(new(ActivityKind.Tracking, "CLIENT", "TRACKING"));
        }
        else if (command.Is("CLIENT", "TRACKING"))
        {
            EndTracking(isOnPurpose: true);
        }
    }

    private Exchange Create(Activity activity) => new(activity with { Worker = worker }, cluster, connection, log.Now) { Node = node };

    private long BeginLasting(Activity activity) => log.Begin(Create(activity) with { RepliedAt = log.Now });

    private void EndTracking(bool isOnPurpose)
    {
        if (tracking is { } id)
        {
            log.End(id, exchange => exchange with { IsUnsubscribed = isOnPurpose });
            tracking = null;
        }
    }

    private bool ExpectsReply(RedisCommand command)
    {
        var mode = command.Is("CLIENT", "REPLY") ? command[2].ToUpperInvariant() : null;
        var isSkipped = skipsReply;
        (areRepliesOff, skipsReply) = (mode is "OFF" || (areRepliesOff && mode is not "ON"), mode is "SKIP");
        return mode is "ON" || !(areRepliesOff || skipsReply || isSkipped);
    }

    /// <summary>In RESP2 a push is an ordinary array, so only the connection's state tells it from a reply.</summary>
    private bool TryHandlePush(RespValue reply)
    {
        var first = pending.TryPeek(out var request) ? request.Command.Name : "";
        var mayBePush = reply.Type == '>'
            || (!isResp3 && (subscriptions.Count > 0 || first.EndsWith("SUBSCRIBE", StringComparison.Ordinal)));
        var kind = mayBePush && reply.Items.Length >= 3 ? reply.Items[0].Text.ToUpperInvariant() : "";
        if (!kind.EndsWith("SUBSCRIBE", StringComparison.Ordinal))
        {
            var isMessage = kind.EndsWith("MESSAGE", StringComparison.Ordinal);
            if (isMessage && RequestToken.Find(reply) is [_, ..] tokens)
            {
                Complete(log.Begin(Create(new(ActivityKind.Housekeeping, "message", "")) with { Taken = tokens }), error: null);
            }
            return reply.Type == '>' || isMessage;
        }

        var (command, channel) = (kind.Replace("UNSUB", "SUB", StringComparison.Ordinal), reply.Items[1].Text);
        if (kind == first)
        {
            // The server confirms each channel. Without arguments, UNSUBSCRIBE means all of them.
            missingConfirmations ??= request!.Command.Words.Count > 1 ? request.Command.Words.Count - 1
                : subscriptions.Keys.Count(key => key.Command == command);
            if (--missingConfirmations <= 0)
            {
                missingConfirmations = null;
                log.End(pending.Dequeue().Id, _ => null);
            }
        }
        if (kind != command)
        {
            Unsubscribe((command, channel));
        }
        else if (!subscriptions.ContainsKey((command, channel)))
        {
            var activity = Activity.Create(
                RedisCommand.IsLibraryName(channel) ? ActivityKind.Housekeeping : ActivityKind.Subscription, command, channel);
            subscriptions[(command, channel)] = BeginLasting(activity);
        }
        return true;
    }

    /// <summary>A queued command has its outcome in the reply to EXEC. One that was discarded, or lost to WATCH, has none.</summary>
    private void EndTransaction(RespValue[] results, string? error)
    {
        foreach (var (index, request) in queued.Index())
        {
            if (error is not null || index < results.Length)
            {
                Complete(request, error ?? results[index].Error, results.ElementAtOrDefault(index));
            }
            else
            {
                log.End(request.Id, _ => null);
            }
        }
        queued.Clear();
    }

    private void Complete(PendingRequest request, string? error, RespValue? reply) =>
        Complete(request.Id, error, reply, wasSkipped: reply is not null && KeyWriteParser.WasSkipped(request.Command, reply));

    /// <summary>Many workers pop a job's id and then read the job, so every reply on a connection that fetches may deliver one.</summary>
    private void Complete(long id, string? error, RespValue? reply = null, bool wasSkipped = false)
    {
        var delivered = fetchesJobs && reply is not null && error is null ? RequestToken.Find(reply) : [];
        log.End(id, exchange => exchange with
        {
            RepliedAt = exchange.EndedAt,
            Error = error,
            IsEmpty = reply?.IsEmpty is true,
            KeyWrites = wasSkipped ? [] : exchange.KeyWrites,
            Taken = delivered is [] ? exchange.Taken : [.. delivered.Except(exchange.Tokens)],
        });
    }

    private void Unsubscribe((string Command, string Channel) key)
    {
        if (subscriptions.Remove(key, out var id))
        {
            log.End(id, subscription => subscription with { IsUnsubscribed = true });
        }
    }
}
