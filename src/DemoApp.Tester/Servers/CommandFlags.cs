using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Servers;

/// <summary>The flags that a server gives its commands, from its reply to COMMAND.</summary>
internal sealed class CommandFlags
{
    public const string Write = "write", NeedsMemory = "denyoom";

    private readonly Dictionary<string, string[]> flags = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>An entry has its name first, its flags third, and from Redis 7 on its subcommands tenth.</summary>
    public CommandFlags(RespValue reply)
    {
        foreach (var command in reply.Items)
        {
            var subcommands = command.Items.ElementAtOrDefault(9)?.Items ?? [];
            foreach (var subcommand in subcommands)
            {
                flags[subcommand.Items[0].Text] = Read(subcommand);
            }
            // A script's source shows only a command's name, so the name stands for all its subcommands.
            flags[command.Items[0].Text] = [.. Read(command), .. subcommands.SelectMany(Read)];
        }

        static string[] Read(RespValue entry) => [.. entry.Items[2].Items.Select(flag => flag.Text)];
    }

    /// <summary>It is false if the server does not allow COMMAND.</summary>
    public bool AreKnown => flags.Count > 0;

    public bool Has(string name, string flag) => flags.GetValueOrDefault(name, []).Contains(flag);

    public bool Has(RedisCommand command, string flag)
    {
        var subcommand = $"{command.Name}|{command[1]}";
        return Has(flags.ContainsKey(subcommand) ? subcommand : command.Name, flag);
    }
}
