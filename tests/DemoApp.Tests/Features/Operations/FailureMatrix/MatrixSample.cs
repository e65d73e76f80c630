using System.Globalization;
using System.Reflection;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>Chooses the cells that run. Each commit gets other cells, and the same commit always gets the same.</summary>
internal static class MatrixSample
{
    /// <summary>Six hexadecimal digits: DEMOAPP_MATRIX_SEED, or the beginning of the commit that the SDK appends to the version.</summary>
    public static string Seed { get; } = Environment.GetEnvironmentVariable("DEMOAPP_MATRIX_SEED") ?? ReadCommit() ?? "000001";

    /// <summary>Every talk depends on these three operations, so they get most of the time.</summary>
    public static int SizeFor(string scenario) => scenario is "break" or "repair" or "reset" ? 16 : 4;

    /// <summary>Shuffles the cells, and lets the mishaps take turns, so that a short sample has as many different ones as it can.</summary>
    public static Perturbation[] Order(IEnumerable<Perturbation> cells)
    {
        var shuffled = cells.OrderBy(cell => $"{cell}", StringComparer.Ordinal).ToArray();
        new Random(int.Parse(Seed, NumberStyles.HexNumber, CultureInfo.InvariantCulture)).Shuffle(shuffled);
        var turns = shuffled.GroupBy(cell => cell.Mishap).SelectMany(byMishap => byMishap.Index());
        return [.. turns.OrderBy(turn => turn.Index).Select(turn => turn.Item)];
    }

    private static string? ReadCommit()
    {
        var version = typeof(MatrixSample).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
        return version.Split('+') is [_, { Length: >= 6 } commit] ? commit[..6] : null;
    }
}
