using System.Text.RegularExpressions;

namespace DemoApp.Tests.Architecture;

/// <summary>
/// Finds which parts of the application use which others. It reads the sources, because the compiler copies constants and leaves no
/// reference to their type in the assembly.
/// </summary>
internal static partial class SourceDependencies
{
    /// <summary>The folders of src/DemoApp and of its Features, each with its namespace.</summary>
    public static Dictionary<string, string> Parts { get; } = typeof(Program).Assembly.GetTypes()
        .Select(type => PartNamespace().Match(type.Namespace ?? "")).Where(match => match.Success).DistinctBy(match => match.Value)
        .ToDictionary(match => match.Groups["part"].Value, match => match.Value);

    public static Dictionary<string, string[]> Read(string project) => Parts.ToDictionary(
        part => part.Key,
        part => Directory.EnumerateFiles(Path.Combine([project, .. part.Value.Split('.')[1..]]), "*.cs*", SearchOption.AllDirectories)
            .SelectMany(file => UsedBy(File.ReadAllText(file))).Where(used => used != part.Key).Distinct().Order().ToArray());

    /// <summary>Code can reach another part only through its namespace: in a using directive, or in a qualified name.</summary>
    public static IEnumerable<string> UsedBy(string source)
    {
        var code = CommentOrString().Replace(source, "");
        return Parts.Where(part => Regex.IsMatch(code, $@"\b{Regex.Escape(part.Value)}\b")
            || Regex.Matches(code, $@"(?<![\w.])(?:Features\.)?{part.Key}\.(\w+)").Any(name => Declares(part.Value, name.Groups[1].Value)))
            .Select(part => part.Key);
    }

    /// <summary>Finds which top-level folders of a project or a part use which others.</summary>
    /// <param name="entryPoint">A type in its own namespace.</param>
    public static Dictionary<string, string[]> ReadFolders(Type entryPoint, string project)
    {
        var prefix = $"{entryPoint.Namespace}.";
        var types = entryPoint.Assembly.GetTypes().Where(type => type.Namespace?.StartsWith(prefix, StringComparison.Ordinal) == true)
            .ToLookup(type => type.Namespace![prefix.Length..].Split('.')[0], type => type.FullName![prefix.Length..]);
        return types.ToDictionary(folder => folder.Key, folder =>
        {
            var files = Directory.EnumerateFiles(Path.Combine(project, folder.Key), "*.cs", SearchOption.AllDirectories);
            var code = CommentOrString().Replace(string.Concat(files.Select(File.ReadAllText)), "");
            return types.Where(other => other.Key != folder.Key && (Regex.IsMatch(code, $@"{Regex.Escape(prefix + other.Key)}\b")
                || other.Any(name => code.Contains(name, StringComparison.Ordinal)))).Select(other => other.Key).ToArray();
        });
    }

    /// <returns>The parts that are in a circle, or that use one.</returns>
    public static IEnumerable<string> FindCircles(Dictionary<string, string[]> uses)
    {
        var left = uses.Keys.ToHashSet();
        while (left.FirstOrDefault(part => !uses[part].Any(left.Contains)) is { } leaf)
        {
            left.Remove(leaf);
        }
        return left;
    }

    private static bool Declares(string part, string name) =>
        typeof(Program).Assembly.GetTypes().Any(type => $"{type.FullName}.".StartsWith($"{part}.{name}.", StringComparison.Ordinal));

    [GeneratedRegex(@"^DemoApp\.(Features\.)?(?<part>\w+)")]
    private static partial Regex PartNamespace();

    [GeneratedRegex("""//.*|(?<!\$)"[\w.]*"(?!")""")]
    private static partial Regex CommentOrString();
}
