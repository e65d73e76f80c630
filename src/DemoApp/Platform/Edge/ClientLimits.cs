using System.Globalization;
using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Section <c>Limits</c>: how many requests a second one client's address may send. Three hundred phones behind one address are one client
/// here: each opens the page with about ten requests at once, and refreshes it a few times a second.
/// </summary>
internal sealed record ClientLimits(int RequestsPerSecond, int Burst)
{
    private const int MostOfAny = 1_000_000;
    private static readonly ClientLimits Default = new(1_500, 6_000);

    /// <exception cref="OptionsValidationException">A number is none, or out of its range.</exception>
    public static ClientLimits Read(IConfiguration configuration)
    {
        var mistakes = new List<string>();
        var limits = new ClientLimits(
            Count(configuration, "Limits:RequestsPerSecond", Default.RequestsPerSecond, mistakes),
            Count(configuration, "Limits:Burst", Default.Burst, mistakes));
        return mistakes.Count == 0 ? limits : throw new OptionsValidationException("Limits", typeof(ClientLimits), mistakes);
    }

    private static int Count(IConfiguration configuration, string key, int fallback, List<string> mistakes)
    {
        if (configuration[key] is not { Length: > 0 } text)
        {
            return fallback;
        }
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && value is >= 1 and <= MostOfAny)
        {
            return value;
        }
        mistakes.Add($"{key} is '{text}'. Use a whole number from 1 to {MostOfAny}.");
        return fallback;
    }
}
