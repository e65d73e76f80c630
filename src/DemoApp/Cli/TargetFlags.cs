using System.CommandLine;
using System.Globalization;

namespace DemoApp.Cli;

/// <summary>The flags that are short for settings: what DemoApp runs on instead of the lab, its port, passcode and team.</summary>
internal sealed class TargetFlags
{
    private const string Context = "--context";
    private const string Namespace = "--namespace";
    private const string Redis = "--redis";
    private const string Port = "--port";
    private const string Passcode = "--passcode";
    private const string Team = "--team";

    private readonly Option<string[]> contexts = Create(Context, "NAME");
    private readonly Option<string[]> namespaces = Create(Namespace, "NAME");
    private readonly Option<string[]> urls = Create(Redis, "redis://localhost:6379");
    private readonly Option<string[]> ports = Create(Port, "8081");
    private readonly Option<string[]> passcodes = Create(Passcode, "TEXT");
    private readonly Option<string[]> teams = Create(Team, "NAME");

    public Option[] Options => [contexts, namespaces, urls, ports, passcodes, teams];

    /// <summary>Returns the settings that the flags stand for.</summary>
    public List<string> Read(ParseResult result, List<string> errors)
    {
        errors.AddRange(FindConflicts(Values(contexts), Values(namespaces), Values(urls)));
        var settings = ToSettings(Values(contexts), Values(namespaces), Values(urls)).ToList();
        settings.AddRange(Values(passcodes).Select(passcode => $"--Presenter:Passcode={passcode}"));
        settings.AddRange(Values(teams).Select(team => $"--Workshop:Team={team}"));
        foreach (var text in Values(ports))
        {
            if (ushort.TryParse(text, CultureInfo.InvariantCulture, out var port))
            {
                // Kestrel cannot pick a free port for localhost, because that name stands for two addresses.
                settings.Add(port == 0 ? "--Urls=http://127.0.0.1:0" : $"--Urls=http://localhost:{port}");
            }
            else
            {
                errors.Add($"{Port} is '{text}'. Use a number up to 65535, or 0 for a free port. For a whole address, use --Urls.");
            }
        }
        return settings;

        List<string> Values(Option<string[]> option) => [.. result.GetValue(option) ?? []];
    }

    private static Option<string[]> Create(string name, string example) => new(name) { HelpName = example, Recursive = true };

    private static IEnumerable<string> FindConflicts(List<string> contexts, List<string> namespaces, List<string> urls)
    {
        if (urls.Count > 0 && contexts.Count > 0)
        {
            yield return $"{Redis} runs without Kubernetes, so it excludes {Context}. A cluster's database is set by --Clusters:0:Testdb.";
        }
        if (urls.Count > 1)
        {
            yield return $"{Redis} takes one server. Give it once.";
        }
        if (namespaces.Count > 0 && contexts.Count == 0)
        {
            yield return $"{Namespace} only works with {Context}.";
        }
        if (namespaces.Count > 1)
        {
            yield return $"{Namespace} applies to every context. Give it once, and set an exception with --Clusters:1:Namespace.";
        }
        foreach (var (context, _) in contexts.CountBy(context => context).Where(count => count.Value > 1))
        {
            yield return $"{Context} {context} is given twice. Name each cluster once.";
        }
    }

    private static IEnumerable<string> ToSettings(List<string> contexts, List<string> namespaces, List<string> urls)
    {
        foreach (var (index, context) in contexts.Index())
        {
            yield return $"--Clusters:{index}:Context={context}";
            yield return $"--Clusters:{index}:Discover=true";
            if (namespaces is [var space])
            {
                yield return $"--Clusters:{index}:Namespace={space}";
            }
        }
        if (urls is [var url])
        {
            yield return $"--Clusters:0:Testdb={url}";
            yield return "--Clusters:0:Kubernetes=false";
        }
    }
}
