using System.Security.Cryptography;
using DemoApp.Platform.Edge;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace DemoApp.Auth;

/// <summary>How the presenter is known.</summary>
/// <param name="Passcode">Also the bearer token of the API.</param>
/// <param name="IsOwn">Whether the configuration names it; else it was made up for this run.</param>
internal sealed record PresenterOptions(string Passcode, bool IsOwn)
{
    /// <summary>Asks for one that is made at start and printed, also where others can reach the program: a container's default.</summary>
    private const string Made = "random";
    private const int Shortest = 8;
    private const string Letters = "abcdefghjkmnpqrstuvwxyz23456789";

    /// <exception cref="OptionsValidationException">
    /// The passcode is too short to keep 300 people out, or missing where others can reach the program.
    /// </exception>
    public static PresenterOptions Read(IConfiguration configuration)
    {
        var passcode = configuration["Presenter:Passcode"]?.Trim() ?? "";
        if (passcode == Made)
        {
            return Random();
        }
        if (passcode.Length > 0)
        {
            return passcode.Length >= Shortest
                ? new(passcode, true)
                : throw Mistake(
                    $"Presenter:Passcode has {passcode.Length} characters. Use at least {Shortest}, or leave it empty to have one "
                        + "generated at startup.");
        }
        if (ListenAddresses.Read(configuration).FirstOrDefault(address => !address.IsLocal) is { } open)
        {
            throw Mistake(
                $"Presenter:Passcode is empty, but others can reach {open.Url}. "
                + $"Set Presenter:Passcode (random: generated and printed at startup), or set {open.Setting} to a localhost address.");
        }
        return Random();
    }

    private static PresenterOptions Random() =>
        new(string.Join('-', Enumerable.Range(0, 4).Select(_ => RandomNumberGenerator.GetString(Letters, 4))), false);

    private static OptionsValidationException Mistake(string text) => new("Presenter", typeof(PresenterOptions), [text]);
}
