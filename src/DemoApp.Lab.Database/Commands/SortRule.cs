using System.Globalization;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Implements SORT and SORT_RO.</summary>
internal sealed class SortRule(bool isReadOnly) : EmulatedRule
{
    public override bool OnlyReads => isReadOnly;

    public override bool Grows => !isReadOnly;

    public override long Adds(byte[][] command, Replica replica) =>
        command.Length > 3 && command.IndexOf("STORE", 2) > 0 ? MemoryUsage.Estimate(replica, command[1]) : 0;

    protected override RespValue Execute(byte[][] command, Author author)
    {
        if (SortOptions.Parse(command) is not { } options || (isReadOnly && options.Store is not null))
        {
            return Error(SyntaxError);
        }

        if (GetElements(command[1], author) is not { } elements)
        {
            return Error(WrongTypeError);
        }

        if (Sort(elements, options, author) is not { } sorted)
        {
            return Error("ERR One or more scores can't be converted into double");
        }

        var page = sorted.Skip((int)Math.Min(options.Offset, int.MaxValue))
            .Take(options.Count < 0 ? int.MaxValue : (int)Math.Min(options.Count, int.MaxValue));
        byte[]?[] result = options.Get.Count == 0
            ? [.. page]
            : [.. page.SelectMany(element => options.Get.Select(pattern => ResolvePattern(pattern, element, author)))];
        if (options.Store is not { } target)
        {
            return new RespValue((byte)'*', null, Array.ConvertAll(result, Bulk));
        }

        author.Replace(
            Part.List, target, result.Length == 0 ? [] : author.CreateElements([.. result.Select(text => text ?? [])]), ExpiryWrite.Clear);
        return Number(result.Length);
    }

    /// <summary>Returns null if the key's type cannot be sorted.</summary>
    private static IEnumerable<byte[]>? GetElements(byte[] key, Author author)
    {
        var state = Seen(key, author);
        return Visible.PartOf(state, author.Replica.Clock.Now) switch
        {
            Part.None => [],
            Part.List => AuthorLists.GetValues(state!.List!),
            Part.Set => state!.Set!.Cells.Where(cell => cell.Value.IsLive).Select(cell => cell.Key),
            Part.SortedSet => state!.SortedSet!.Cells.Where(cell => cell.Value.IsLive)
                .OrderBy(cell => CellValue.Score(cell.Value)).ThenBy(cell => cell.Key, Bytewise).Select(cell => cell.Key),
            _ => null,
        };
    }

    private static IEnumerable<byte[]>? Sort(IEnumerable<byte[]> elements, SortOptions options, Author author)
    {
        if (options.By is { } constant && !constant.Contains((byte)'*'))
        {
            return options.IsDescending ? elements.Reverse() : elements;
        }

        var weighted = elements
            .Select(element => (Element: element, Weight: options.By is { } by ? ResolvePattern(by, element, author) : element))
            .ToList();
        if (options.IsAlpha)
        {
            var byText = weighted.OrderBy(pair => pair.Weight ?? [], Bytewise).Select(pair => pair.Element);
            return options.IsDescending ? byText.Reverse() : byText;
        }

        var numbers = new List<(byte[] Element, double Weight)>(weighted.Count);
        foreach (var (element, weight) in weighted)
        {
            var number = 0.0;
            if (weight is not null
                && (!double.TryParse(weight, NumberStyles.Float, CultureInfo.InvariantCulture, out number) || double.IsNaN(number)))
            {
                return null;
            }

            numbers.Add((element, number));
        }

        var byNumber = numbers.OrderBy(pair => pair.Weight).ThenBy(pair => pair.Element, Bytewise).Select(pair => pair.Element);
        return options.IsDescending ? byNumber.Reverse() : byNumber;
    }

    private static IComparer<byte[]> Bytewise { get; } = Comparer<byte[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other));

    /// <summary>Looks a pattern up: "#" is the element, "key_*" a string, and "key_*->field" a field of a hash.</summary>
    private static byte[]? ResolvePattern(byte[] pattern, byte[] element, Author author)
    {
        if (pattern is [(byte)'#'])
        {
            return element;
        }

        var star = Array.IndexOf(pattern, (byte)'*');
        if (star < 0)
        {
            return null;
        }

        var arrow = pattern.AsSpan(star).IndexOf("->"u8) is var at and > 0 && star + at + 2 < pattern.Length ? star + at : pattern.Length;
        var state = Seen([.. pattern[..star], .. element, .. pattern[(star + 1)..arrow]], author);
        var cell = arrow < pattern.Length ? state?.Find(Part.Hash, pattern.AsSpan(arrow + 2)) : state?.Text;
        return cell is { IsLive: true } ? CellValue.Text(cell) : null;
    }
}
