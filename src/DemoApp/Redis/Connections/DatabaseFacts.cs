using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>What a database says of itself in INFO. A database that does not say it is no mistake: then nothing is known.</summary>
internal static class DatabaseFacts
{
    /// <summary>Tells the databases behind one address apart; null: it does not say.</summary>
    public static async Task<string?> IdentityAsync(IDatabase database) => Field(await InfoAsync(database, "server"), "run_id");

    /// <summary>Only the lab has this section. Without it, no lag and no peers are shown.</summary>
    public static async Task<ReplicationFacts> ReplicationAsync(IDatabase database) =>
        ReplicationFacts.Parse(await InfoAsync(database, "active-active"));

    /// <summary>CLIENT LIST; empty: it may not be asked.</summary>
    public static Task<string> ClientsAsync(IDatabase database) => AskAsync(database, "CLIENT", "LIST");

    public static Task<string> InfoAsync(IDatabase database, string section) => AskAsync(database, "INFO", section);

    public static string? Field(string info, string name)
    {
        foreach (var line in info.AsSpan().EnumerateLines())
        {
            if (line.StartsWith(name, StringComparison.Ordinal) && line.Length > name.Length && line[name.Length] == ':')
            {
                return line[(name.Length + 1)..].ToString();
            }
        }
        return null;
    }

    private static async Task<string> AskAsync(IDatabase database, string command, string argument)
    {
        try
        {
            return (string?)await database.ExecuteAsync(command, argument) ?? "";
        }
        catch (RedisServerException)
        {
            // Not allowed, or no such section: it says nothing.
            return "";
        }
    }
}
