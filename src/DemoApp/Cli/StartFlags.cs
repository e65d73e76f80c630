using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary>The options of a command that builds a host. Most of them are short for settings.</summary>
internal sealed class StartFlags(AppFolders folders)
{
    /// <summary>The hidden option in which <see cref="ArgumentReader"/> passes each setting.</summary>
    public const string SettingName = "--setting";

    private readonly Option<string[]> settings = new(SettingName) { Hidden = true };

    public Option<bool> Room { get; } =
        new("--room") { Description = "lets phones on the same network open the shop", Arity = ArgumentArity.Zero };

    public Flag Port { get; } = new("--port", "PORT", "listens on this port instead of 8080") { Example = "8081" };

    public Flag Passcode { get; } = new("--passcode", "TEXT", "sets the presenter's passcode instead of generating it");

    public Flag Redis { get; } =
        new("--redis", "URL", "runs on your own Redis or Valkey, without Kubernetes") { Example = "redis://localhost:6379" };

    public Flag Context { get; } = new("--context", "NAME", "runs on a real Redis Enterprise cluster; repeat it for each");

    public Flag Namespace { get; } = new("--namespace", "NAME", "the namespace of Redis Enterprise (default: redis)");

    public Flag Team { get; } = new("--team", "NAME", "makes this a team's lab in a workshop");

    public void AddTo(Command command) => AddTo(command, [Room, Context, Namespace, Redis, Port, Passcode, Team]);

    /// <summary>Lets the command take settings, and of the flags only these.</summary>
    public void AddTo(Command command, Option[] flags)
    {
        Array.ForEach([.. flags, settings], command.Add);
        command.Validators.Add(result => FindErrors(result).ToList().ForEach(result.AddError));
    }

    public StartOptions Read(ParseResult result) => new(folders, [.. ToSettings(result.CommandResult)], result.GetValue(Room));

    private static string[] GetValues(CommandResult result, Option<string[]> option) => result.GetValue(option) ?? [];

    private static ushort? ParsePort(string text) => ushort.TryParse(text, CultureInfo.InvariantCulture, out var port) ? port : null;

    private IEnumerable<string> FindErrors(CommandResult result)
    {
        var (urls, contexts, namespaces) = (GetValues(result, Redis), GetValues(result, Context), GetValues(result, Namespace));
        if (urls.Length > 0 && contexts.Length > 0)
        {
            yield return "--redis runs without Kubernetes, so it excludes --context. A cluster's database is set by --Clusters:0:Testdb.";
        }
        if (urls.Length > 1)
        {
            yield return "--redis takes one server. Give it once.";
        }
        if (namespaces.Length > 0 && contexts.Length == 0)
        {
            yield return "--namespace only works with --context.";
        }
        if (namespaces.Length > 1)
        {
            yield return "--namespace applies to every context. Give it once, and set an exception with --Clusters:1:Namespace.";
        }
        foreach (var (context, _) in contexts.CountBy(context => context).Where(count => count.Value > 1))
        {
            yield return $"--context {context} is given twice. Name each cluster once.";
        }
        foreach (var text in GetValues(result, Port).Where(text => ParsePort(text) is null))
        {
            yield return $"--port is '{text}'. Use a number up to 65535, or 0 for a free port. For a whole address, use --Urls.";
        }
    }

    private IEnumerable<string> ToSettings(CommandResult result)
    {
        foreach (var (index, context) in GetValues(result, Context).Index())
        {
            yield return $"--Clusters:{index}:Context={context}";
            yield return $"--Clusters:{index}:Discover=true";
            if (GetValues(result, Namespace) is [var space])
            {
                yield return $"--Clusters:{index}:Namespace={space}";
            }
        }
        if (GetValues(result, Redis) is [var url])
        {
            yield return $"--Clusters:0:Testdb={url}";
            yield return "--Clusters:0:Kubernetes=false";
        }
        if (GetValues(result, Passcode) is [.., var passcode])
        {
            yield return $"--Presenter:Passcode={passcode}";
        }
        if (GetValues(result, Team) is [.., var team])
        {
            yield return $"--Workshop:Team={team}";
        }
        if (GetValues(result, Port).Select(ParsePort).LastOrDefault() is { } port)
        {
            // Kestrel cannot pick a free port for localhost, because that name stands for two addresses.
            yield return port == 0 ? "--Urls=http://127.0.0.1:0" : $"--Urls=http://localhost:{port}";
        }
        // Explicit settings come last, so that they win.
        foreach (var setting in GetValues(result, settings))
        {
            yield return setting;
        }
    }
}
