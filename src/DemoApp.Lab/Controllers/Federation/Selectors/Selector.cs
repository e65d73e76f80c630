namespace DemoApp.Lab.Controllers.Federation.Selectors;

/// <summary>
/// A selector over labels in Calico's language. A label that is absent satisfies only what denies: <c>!=</c>, <c>not in</c> and
/// <c>!</c>.
/// </summary>
internal closed record Selector
{
    /// <exception cref="SelectorException">The text is no selector.</exception>
    public static Selector Parse(string text) => SelectorParser.Parse(text);

    public bool Matches(IReadOnlyDictionary<string, string> labels) => this switch
    {
        All => true,
        Has(var label) => labels.ContainsKey(label),
        Value(var label, var operand, var passes) => labels.TryGetValue(label, out var value) && passes(value, operand),
        In(var label, var values) => labels.TryGetValue(label, out var value) && values.Contains(value),
        Not(var selector) => !selector.Matches(labels),
        And(var selectors) => selectors.All(selector => selector.Matches(labels)),
        Or(var selectors) => selectors.Any(selector => selector.Matches(labels)),
    };

    internal sealed record All : Selector;

    internal sealed record Has(string Label) : Selector;

    /// <summary>The label is there and its value passes.</summary>
    internal sealed record Value(string Label, string Operand, Func<string, string, bool> Passes) : Selector;

    internal sealed record In(string Label, IReadOnlySet<string> Values) : Selector;

    internal sealed record Not(Selector Of) : Selector;

    internal sealed record And(IReadOnlyList<Selector> Of) : Selector;

    internal sealed record Or(IReadOnlyList<Selector> Of) : Selector;
}

/// <summary>A selector that cannot be read; the message says what was found and where.</summary>
internal sealed class SelectorException(string message) : Exception(message);
