using System.Globalization;

namespace DemoApp.Cli;

/// <summary>The flags that are short for settings: what DemoApp runs on instead of the lab, its port, and its passcode.</summary>
internal static class TargetFlags
{
    private const string Context = "--context";
    private const string Namespace = "--namespace";
    private const string Redis = "--redis";
    private const string Port = "--port";
    private const string Passcode = "--passcode";

    private static readonly Dictionary<string, string> ExampleValues = new(StringComparer.OrdinalIgnoreCase)
    {
        [Context] = "NAME",
        [Namespace] = "NAME",
        [Redis] = "redis://localhost:6379",
        [Port] = "8081",
        [Passcode] = "TEXT",
    };

    /// <summary>Replaces the flags with their settings. These come first, so that explicit settings win.</summary>
    public static (string[] Args, List<string> Errors) Expand(IReadOnlyList<string> args)
    {
        var values = ExampleValues.Keys.ToDictionary(flag => flag, _ => new List<string>(), ExampleValues.Comparer);
        List<string> others = [];
        List<string> errors = [];
        for (var i = 0; i < args.Count; i++)
        {
            var parts = args[i].Split('=', 2);
            if (!values.TryGetValue(parts[0], out var given))
            {
                others.Add(args[i]);
            }
            else if (parts is [_, { Length: > 0 } value])
            {
                given.Add(value);
            }
            else if (parts.Length == 1 && args.ElementAtOrDefault(i + 1) is [not '-', ..])
            {
                given.Add(args[++i]);
            }
            else
            {
                errors.Add($"{parts[0]} has no value. Write {parts[0]} {ExampleValues[parts[0]]}.");
            }
        }

        errors.AddRange(FindConflicts(values[Context], values[Namespace], values[Redis]));
        var settings = ToSettings(values[Context], values[Namespace], values[Redis]).ToList();
        settings.AddRange(values[Passcode].Select(passcode => $"--Presenter:Passcode={passcode}"));
        foreach (var text in values[Port])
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
        return ([.. settings, .. others], errors);
    }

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
