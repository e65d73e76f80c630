using System.Globalization;
using DemoApp.Lab.Controllers.Databases;

namespace DemoApp.Lab.Controllers.Shell;

/// <summary>rladmin's tables as text. Pure.</summary>
internal static class RladminTables
{
    private const string Gap = "   ";
    private const int NarrowestFirst = 6;
    private static readonly string Id = $"db:{LabNames.DatabaseUid}";

    public static string Status(ClusterView view, RladminStatus options)
    {
        if (options.IssuesOnly)
        {
            var database = view.Database is { Phase: DatabasePhase.Active } ? null : view.Database;
            view = view with { Nodes = [.. view.Nodes.Where(n => !n.Up)], Database = database };
        }

        return options.Section switch
        {
            "nodes" => Nodes(view, options),
            "databases" => Databases(view, options),
            "endpoints" => Endpoints(view),
            "shards" => Shards(view),
            _ => string.Join("\n", Nodes(view, options), Databases(view, options), Endpoints(view), Shards(view)),
        };
    }

    private static string Nodes(ClusterView view, RladminStatus options)
    {
        var stats = options.Shows("nodestats");
        return Section(
            "CLUSTER NODES",
            ["NODE:ID", "ROLE", "ADDRESS", "HOSTNAME", .. When(stats, "MASTERS", "SLAVES"), "SHARDS", "VERSION", "STATUS"],
            view.Nodes.Select(n => (string[])
            [
                $"{(n.Here ? "*" : "")}node:{n.Id}", n.Master ? "master" : "slave", n.Address, n.Hostname,
                .. When(stats, $"{n.Shards}", "0"), $"{n.Shards}", n.Version, n.Up ? "OK" : "DOWN",
            ]));
    }

    private static string Databases(ClusterView view, RladminStatus options)
    {
        var version = options.Shows("redis_version");
        return Section(
            "DATABASES",
            [
                "DB:ID", "NAME", "TYPE", "STATUS", "SHARDS", "PLACEMENT", "REPLICATION", "PERSISTENCE", "ENDPOINT",
                .. When(version, "REDIS_VERSION"),
            ],
            Rows(view.Database, d =>
            [
                Id, view.DatabaseName, "redis", d.Status, "1", "dense", d.HasPeers ? "enabled" : "disabled", "aof", d.Endpoint,
                .. When(version, RedbReconciler.RedisVersion),
            ]));
    }

    private static string Endpoints(ClusterView view) => Section(
        "ENDPOINTS",
        ["DB:ID", "NAME", "ID", "NODE", "ROLE", "SSL"],
        Rows(view.Database, d => [Id, view.DatabaseName, $"endpoint:{LabNames.DatabaseUid}:1", NodeOf(d), "single", "No"]));

    /// <summary>The memory is known while the database is served.</summary>
    private static string Shards(ClusterView view)
    {
        string[] memory = view.Database?.UsedMemory is { } used ? [MemorySize.Format(used)] : [];
        return Section(
            "SHARDS",
            ["DB:ID", "NAME", "ID", "NODE", "ROLE", "SLOTS", .. memory.Select(_ => "USED_MEMORY"), "STATUS"],
            Rows(view.Database, d =>
                [Id, view.DatabaseName, "redis:1", NodeOf(d), "master", "0-16383", .. memory, d.Status is "active" ? "OK" : d.Status]));
    }

    public static string Info(ClusterView view) => view.Database is not { } database ? "" : string.Create(
        CultureInfo.InvariantCulture,
        $"""
        {Id} [{view.DatabaseName}]:
            memory_size: {MemorySize.Format(database.Memory)} ({database.Memory} bytes)
            used_memory: {MemorySize.Format(database.UsedMemory ?? 0)} ({database.UsedMemory ?? 0} bytes)
            eviction_policy: noeviction
            replication: {(database.HasPeers ? "enabled" : "disabled")}
            persistence: aof
            port: {LabNames.DatabasePort}

        """);

    public static string RecoverList(ClusterView view) => view.Database is { Recovery: { } recovery } database
        ? Section(
            "DATABASES IN RECOVERY STATE",
            ["DB:ID", "NAME", "TYPE", "SHARDS", "REPLICATION", "PERSISTENCE", "STATUS"],
            [[Id, view.DatabaseName, "redis", "1", database.HasPeers ? "enabled" : "disabled", "aof", recovery]])
        : "No recoverable databases found\n";

    private static string[] When(bool shown, params string[] cells) => shown ? cells : [];

    private static string NodeOf(DatabaseView database) => database.Node is { } id ? $"node:{id}" : "-";

    private static IEnumerable<string[]> Rows(DatabaseView? database, Func<DatabaseView, string[]> row) =>
        database is null ? [] : [row(database)];

    private static string Section(string title, string[] heads, IEnumerable<string[]> rows)
    {
        string[][] all = [heads, .. rows];
        var widths = heads.Select((_, c) => Math.Max(c == 0 ? NarrowestFirst : 0, all.Max(row => row[c].Length))).ToArray();
        var lines = all.Select(row => string.Join(Gap, row.Select((cell, c) => cell.PadRight(widths[c]))).TrimEnd());
        return $"{title}:\n{string.Join("\n", lines)}\n";
    }
}
