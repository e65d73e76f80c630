using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>The rules for an application that expects another kind of Redis than the options provide.</summary>
internal static class Mismatches
{
    public const string NeedsSentinel = "It is a Sentinel client. Add --sentinel, and give it REDIS_SENTINELS and REDIS_SENTINEL_MASTER.";

    public const string IgnoresSentinel = "Let it use REDIS_SENTINELS and REDIS_SENTINEL_MASTER, or leave out --sentinel.";

    /// <summary>A client may try one way first and then another, so a sign counts only if nothing has worked for this long.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    /// <param name="exchanges">All since the application's start, in the order in which they were sent.</param>
    /// <param name="now">Is <see cref="TimeSpan.MaxValue"/> for an application that has exited.</param>
    public static string? Find(IReadOnlyList<Exchange> exchanges, (TlsProblem Kind, TimeSpan At)? tls, TimeSpan now)
    {
        if (now - tls?.At >= Grace && !exchanges.Any(exchange => exchange.Succeeded))
        {
            return tls!.Value.Kind switch
            {
                TlsProblem.UnexpectedHandshake => "The application begins a TLS handshake. Add --tls.",
                TlsProblem.MissingHandshake =>
                    "The application connects without TLS. Let it use rediss:// as in REDIS_URL, or leave out --tls.",
                _ => "The application broke off the TLS handshake, and the test cannot see why. "
                    + "Check that it trusts the CA in REDIS_CA_FILE, connects to 127.0.0.1 or localhost, and allows TLS 1.2 or later.",
            };
        }
        // StackExchange.Redis sends no work to a Sentinel, but it reads its own key there if it expects a plain Redis.
        var misdirected = exchanges.FirstOrDefault(
            exchange => exchange is { IsToSentinel: true, Activity: { Kind: not ActivityKind.Housekeeping } or { Command: "GET" } });
        if (now - misdirected?.SentAt >= Grace && !exchanges.Any(exchange => exchange.Activity.Command is "SENTINEL"))
        {
            return $"The application sent {misdirected!.Activity.Command} to a Sentinel, and never asked for the master. {IgnoresSentinel}";
        }
        // StackExchange.Redis 3 probes every server with SENTINEL, so that command alone does not show a Sentinel client.
        var refused = exchanges.FirstOrDefault(exchange => exchange.Activity.Command is "SENTINEL" && Refusals.IsRefused(exchange));
        if (now - refused?.SentAt >= Grace && exchanges.All(exchange => !exchange.IsToSentinel && IsSentinelCommand(exchange)))
        {
            return $"The application sent SENTINEL to a plain Redis, and read or wrote no key.\n{NeedsSentinel}";
        }
        // StackExchange.Redis 4 sends SENTINEL only to a Sentinel. With a serviceName, its handshake lacks the GET and the PING.
        var probe = exchanges.FirstOrDefault(exchange => exchange is { IsConfigProbe: true, RepliedAt: not null });
        if (now - probe?.SentAt >= Grace && exchanges.All(IsSentinelHandshake))
        {
            return $"The application greeted a plain Redis as it would a Sentinel, and read or wrote no key.\n{NeedsSentinel}";
        }
        return null;
    }

    /// <summary>Some clients go on without their password, so a refusal counts only if its sender has got no further.</summary>
    public static string? FindUnexpectedPassword(IReadOnlyList<Exchange> exchanges, AppTestOptions options, TimeSpan now)
    {
        if (options.Password is not null || options.Redis?.Password is not null)
        {
            return null;
        }
        foreach (var sent in exchanges.GroupBy(exchange => exchange.Activity.Worker))
        {
            var refusals = sent.Where(exchange => exchange is { Activity.Command: "AUTH", Error: not null } or { ErrorCode: "WRONGPASS" });
            if (refusals.FirstOrDefault() is not { } first || now - first.SentAt < Grace
                || sent.Any(exchange => exchange is { IsWork: true, WasApplied: true }))
            {
                continue;
            }
            var hasGoneOn = sent.Any(exchange => exchange.Connection == first.Connection
                && exchange is { Succeeded: true, Activity.Command: not ("CLIENT" or "HELLO" or "SELECT" or "QUIT") });
            if (!hasGoneOn)
            {
                return "The application sends a password, but this Redis has none and refuses it. Let the application take its credentials "
                    + "from REDIS_URL or REDIS_PASSWORD, or give this Redis the same password with --password.";
            }
        }
        return null;
    }

    /// <summary>Finds a client that asks the Sentinels, and never gets to a master.</summary>
    /// <param name="requested">The name that it asked for; null if it only lists all masters, as redis-py does.</param>
    public static string? FindOtherMaster(IReadOnlyList<Exchange> exchanges, AppTestOptions options, string? requested, TimeSpan now)
    {
        var questions = exchanges.Where(exchange => exchange is { IsToSentinel: true, Activity.Command: "SENTINEL" }).ToList();
        if (questions is [] || now - questions[0].SentAt < Grace || requested == options.MasterName
            || exchanges.Any(exchange => !exchange.IsToSentinel))
        {
            return null;
        }
        if (requested is not null)
        {
            return $"The application asks for the master {requested}, but the Sentinels call it {options.MasterName}. "
                + $"Add --master-name {requested}.";
        }
        // StackExchange.Redis 3 lists the masters once in each handshake, which takes seconds on a busy machine.
        var keepsAsking = questions.GroupBy(question => question.Connection)
            .Any(asked => asked.Count() > 2 && asked.Last().SentAt - asked.First().SentAt >= Grace);
        if (!keepsAsking)
        {
            return null;
        }
        return $"The application keeps listing the masters, and does not connect to {options.MasterName}. "
            + "If it expects another name, add --master-name NAME.";
    }

    private static bool IsSentinelHandshake(Exchange exchange) => exchange is { IsToSentinel: false, IsWork: false }
        && (exchange.IsConfigProbe || (IsSentinelCommand(exchange) && exchange.Activity.Command is not "PING"));

    private static bool IsSentinelCommand(Exchange exchange) => exchange.Activity.Command
        is "SENTINEL" or "AUTH" or "HELLO" or "CLIENT" or "PING" or "INFO" or "ROLE" or "SUBSCRIBE" or "PSUBSCRIBE" or "QUIT";
}
