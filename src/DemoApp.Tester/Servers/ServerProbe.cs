using System.Net.Sockets;
using System.Security.Authentication;
using System.Text.RegularExpressions;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Servers;

/// <summary>Asks a server what it is. AUTH, PING, INFO and COMMAND are the only commands that the test itself runs there.</summary>
internal static partial class ServerProbe
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public static async Task<bool> AnswersAsync(IRedisServer server, TimeProvider time, CancellationToken ct)
    {
        try
        {
            return await AskAsync(server, [["PING"]], time, ct) is [{ Error: null }];
        }
        catch (AppTestException)
        {
            return false;
        }
    }

    /// <returns>The names of its commands that write. There are none if it does not allow COMMAND.</returns>
    /// <exception cref="AppTestException">It cannot be reached, or cannot be tested through a proxy.</exception>
    public static async Task<IReadOnlySet<string>> InspectAsync(IRedisServer server, RedisUrl? url, TimeProvider time, CancellationToken ct)
    {
        string[] login = url?.Password is not { } password ? ["PING"]
            : url.User is { } user ? ["AUTH", user, password] : ["AUTH", password];
        var replies = await AskAsync(server, [login, ["INFO"], ["COMMAND"]], time, ct);
        if (replies[0].Error is { } error)
        {
            throw new AppTestException($"Cannot use {server.Name}: {error} Write the credentials as redis://USER:PASSWORD@HOST:PORT.");
        }
        if (Mode().Match(replies[1].Text) is { Success: true } mode)
        {
            throw new AppTestException(DescribeBypass(mode.Groups[1].Value is "sentinel" ? "Sentinel" : "Cluster mode"));
        }
        return replies[2].Items.Where(Writes).Select(command => command.Items[0].Text).ToHashSet(StringComparer.OrdinalIgnoreCase);
    }

    public static string DescribeBypass(string mode) =>
        $"{mode} is not supported: it hands out addresses that bypass the test's proxy. Use a single server.";

    /// <summary>An entry of COMMAND has its flags third, and from Redis 7 on its subcommands tenth.</summary>
    private static bool Writes(RespValue command) => command.Items is [_, _, var flags, ..]
        && (flags.Items.Any(flag => flag.Text is "write") || command.Items.ElementAtOrDefault(9)?.Items.Any(Writes) is true);

    private static async Task<RespValue[]> AskAsync(IRedisServer server, string[][] commands, TimeProvider time, CancellationToken ct)
    {
        using var deadline = new CancellationTokenSource(Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, deadline.Token);
        try
        {
            await using var stream = await server.ConnectAsync(0, either.Token);
            await stream.WriteAsync(commands.SelectMany(command => RespValue.EncodeCommand(command)).ToArray(), either.Token);
            var replies = await RespValue.ReadAllAsync(stream, areRequests: false, either.Token)
                .Take(commands.Length).Select(reply => reply.Value).ToArrayAsync(either.Token);
            return replies.Length == commands.Length || replies is [{ Error: not null }, ..] ? replies : throw new EndOfStreamException();
        }
        catch (Exception e) when (Describe(e) is { } problem && !ct.IsCancellationRequested)
        {
            throw new AppTestException($"Cannot use {server.Name}: {problem}");
        }
    }

    private static string? Describe(Exception error) => error switch
    {
        SocketException => $"{error.Message}. Check that it runs, and the address in --redis.",
        AuthenticationException => $"{error.Message.TrimEnd('.')}. If it has a certificate authority of its own, name that with --cacert.",
        IOException or InvalidDataException or OperationCanceledException =>
            "it does not answer as Redis does. Check the port, and use rediss:// if and only if it has TLS.",
        _ => null,
    };

    [GeneratedRegex(@"^(?:redis|server)_mode:(sentinel|cluster)", RegexOptions.Multiline)]
    private static partial Regex Mode();
}
