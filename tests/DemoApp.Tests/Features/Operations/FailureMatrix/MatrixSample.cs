using System.Globalization;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>Chooses the cells that run. The same seed always gives the same cells.</summary>
internal static class MatrixSample
{
    /// <summary>Hexadecimal digits, such as the beginning of a commit.</summary>
    public static string Seed { get; } = Environment.GetEnvironmentVariable("DEMOAPP_MATRIX_SEED") ?? "000001";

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
}
