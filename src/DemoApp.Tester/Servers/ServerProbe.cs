using System.Net.Sockets;
using System.Security.Authentication;
using System.Text.RegularExpressions;
using DemoApp.Common;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Servers;

/// <summary>Asks a server what it is. On a user's server, only <see cref="ReadBack.KeyReader"/> runs other commands.</summary>
internal static partial class ServerProbe
{
    public const string NoCluster =
        "Cluster mode is not supported: it hands out addresses that bypass the test's proxy. Use a single server.";

    public const string NoOwnSentinel = "Sentinel is not supported in --redis: it hands out addresses that bypass the test's proxy. "
        + "Use --sentinel, which starts Sentinels of its own.";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    public static async Task<bool> AnswersAsync(IRedisServer server, TimeProvider time, CancellationToken ct)
    {
        try
        {
            return await AskAsync(server, [RespValue.EncodeCommand("PING")], time, ct) is [{ Error: null }];
        }
        catch (AppTestException)
        {
            return false;
        }
    }

    /// <exception cref="AppTestException">It cannot be reached, or cannot be tested through a proxy.</exception>
    public static async Task<CommandFlags> InspectAsync(IRedisServer server, RedisUrl? url, TimeProvider time, CancellationToken ct)
    {
        byte[][] commands = [EncodeLogin(url), RespValue.EncodeCommand("INFO"), RespValue.EncodeCommand("COMMAND")];
        var replies = await AskAsync(server, commands, time, ct);
        if (replies[0].Error is { } error)
        {
            throw new AppTestException(
                $"{DescribeRefusal(server, error, url?.Password)} Write the credentials as redis://USER:PASSWORD@HOST:PORT.");
        }
        if (Mode().Match(replies[1].Text) is { Success: true } mode)
        {
            throw new AppTestException(mode.Groups[1].Value is "sentinel" ? NoOwnSentinel : NoCluster);
        }
        return new(replies[2]);
    }

    /// <summary>Returns the first command of a connection to a user's server. It is a PING if the URL has no credentials.</summary>
    public static byte[] EncodeLogin(RedisUrl? url) => url switch
    {
        { User: { } user, Password: { } password } => RespValue.EncodeCommand("AUTH", user, password),
        { Password: { } password } => RespValue.EncodeCommand("AUTH", password),
        _ => RespValue.EncodeCommand("PING"),
    };

    /// <summary>Credentials in <c>--redis</c> prove nothing, because the server's default user may still need no password.</summary>
    /// <exception cref="AppTestException">It serves a client that has not signed in.</exception>
    public static async Task RequirePasswordAsync(IRedisServer server, TimeProvider time, CancellationToken ct)
    {
        var replies = await SendAsync(server, cluster: 0, [RespValue.EncodeCommand("PING")], time, ct);
        if (replies[0].Error?.StartsWith("NOAUTH", StringComparison.Ordinal) != true)
        {
            throw new AppTestException($"--listen would open {server.Name} to the network, but it serves clients without a password. "
                + "Give its default user a password, or leave out --listen.");
        }
    }

    /// <summary>Empties a server that the test has started.</summary>
    public static async Task EmptyAsync(IRedisServer server, TimeProvider time, CancellationToken ct)
    {
        await AskAsync(server, [RespValue.EncodeCommand("FLUSHALL"), RespValue.EncodeCommand("FUNCTION", "FLUSH")], time, ct);
        // An Active-Active database refuses FLUSHALL.
        var keys = (await AskAsync(server, [RespValue.EncodeCommand("KEYS", "*")], time, ct))[0].Items;
        foreach (var chunk in keys.Chunk(1000))
        {
            await AskAsync(server, [RespValue.EncodeCommand(["DEL"u8.ToArray(), .. chunk.Select(key => key.Bytes)])], time, ct);
        }
    }

    /// <summary>Sends the commands on a new connection, after the server's password if it has one.</summary>
    public static Task<RespValue[]> AskAsync(IRedisServer server, byte[][] commands, TimeProvider time, CancellationToken ct) =>
        AskAsync(server, cluster: 0, commands, time, ct);

    public static async Task<RespValue[]> AskAsync(
        IRedisServer server, int cluster, byte[][] commands, TimeProvider time, CancellationToken ct)
    {
        if (server.Password is not { } password)
        {
            return await SendAsync(server, cluster, commands, time, ct);
        }
        var replies = await SendAsync(server, cluster, [RespValue.EncodeCommand("AUTH", password), .. commands], time, ct);
        return replies[0].Error is { } error ? throw new AppTestException(DescribeRefusal(server, error, password)) : replies[1..];
    }

    private static string DescribeRefusal(IRedisServer server, string error, string? password) =>
        $"Cannot use {server.Name}: {Passwords.HideInError(error, password).TrimEnd('.')}.";

    private static async Task<RespValue[]> SendAsync(
        IRedisServer server, int cluster, byte[][] commands, TimeProvider time, CancellationToken ct)
    {
        using var deadline = new CancellationTokenSource(Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, deadline.Token);
        try
        {
            await using var stream = await server.ConnectAsync(cluster, either.Token);
            await stream.WriteAsync(commands.SelectMany(command => command).ToArray(), either.Token);
            var replies = await RespValue.ReadAllAsync(stream, areRequests: false, either.Token)
                .Take(commands.Length).Select(reply => reply.Value).ToArrayAsync(either.Token);
            return replies.Length == commands.Length || replies is [{ Error: not null }, ..] ? replies : throw new EndOfStreamException();
        }
        catch (Exception e) when (Describe(server, e) is { } problem && !ct.IsCancellationRequested)
        {
            throw new AppTestException($"Cannot use {server.Name}: {problem}");
        }
    }

    private static string? Describe(IRedisServer server, Exception error) => error switch
    {
        OperationCanceledException when server is not ExternalServer => $"it did not answer within {Wording.Format(Timeout)}.",
        SocketException or IOException when server is not ExternalServer => error.Message,
        SocketException => $"{error.Message}. Check that it runs, and the address in --redis.",
        AuthenticationException => $"{error.Message.TrimEnd('.')}. If it has a certificate authority of its own, name that with --cacert.",
        IOException or InvalidDataException or OperationCanceledException =>
            "it does not answer as Redis does. Check the port, and use rediss:// if and only if it has TLS.",
        _ => null,
    };

    [GeneratedRegex(@"^(?:redis|server)_mode:(sentinel|cluster)", RegexOptions.Multiline)]
    private static partial Regex Mode();
}
