using System.Globalization;
using System.Text.RegularExpressions;

namespace DemoApp.Lab.Database.Commands.Catalog;

/// <summary>Says where a command has some of its keys, and what it does with them. commands.tsv explains the notation.</summary>
/// <param name="First">The index of the first key, of the count of keys, or from which the keyword is searched.</param>
/// <param name="Last">The index of the last key; a negative one counts from the end.</param>
internal sealed partial record KeySpec(string[] Flags, int First, int Last, int Step, bool IsCounted, string? Keyword)
{
    public bool IsSingleKey => !IsCounted && First == Last;

    public static KeySpec Parse(string text)
    {
        var parts = Notation().Match(text).Groups;
        int? Number(string name) => parts[name].Success ? int.Parse(parts[name].Value, CultureInfo.InvariantCulture) : null;

        var (first, keyword) = (Number("first")!.Value, parts["keyword"].Success ? parts["keyword"].Value : null);
        return new(parts["flags"].Value.Split(','), first, Number("last") ?? first, Number("step") ?? 1, parts["count"].Success, keyword);
    }

    /// <param name="args">A command with a valid number of arguments.</param>
    /// <returns>Null if its count of keys is invalid.</returns>
    public IEnumerable<byte[]>? FindKeys(byte[][] args)
    {
        if (Keyword is not null)
        {
            return Enumerable.Range(First, Math.Max(0, args.Length - 1 - First)).Where(at => args[at].Is(Keyword))
                .TakeLast(1).Select(at => args[at + 1]);
        }

        if (IsCounted)
        {
            var isValid = Args.TryParseLong(args[First], out var count) && count >= 0 && count < args.Length - First;
            return isValid ? args.Skip(First + 1).Take((int)count) : null;
        }

        return args.Take(First..(Last < 0 ? args.Length + Last + 1 : Last + 1)).Where((_, i) => i % Step == 0);
    }

    [GeneratedRegex(@"^((?<count>#)|(?<keyword>\w+)@)?(?<first>\d+)(\.\.(?<last>-?\d+))?(/(?<step>\d+))?:(?<flags>.+)$")]
    private static partial Regex Notation();
}
