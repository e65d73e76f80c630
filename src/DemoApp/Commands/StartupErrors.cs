using System.Security.Cryptography;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Settings;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Options;

namespace DemoApp.Commands;

/// <summary>Prints the errors that a user can correct as one line each, without a stack trace. Any other exception is a bug and passes.</summary>
internal static class StartupErrors
{
    /// <returns>The exit code of <paramref name="run"/>, or 1 after an error.</returns>
    public static async Task<int> ReportAsync(Func<Task<int>> run)
    {
        try
        {
            return await run();
        }
        catch (Exception e) when (Describe(e) is { } lines)
        {
            await Console.Error.WriteLineAsync(QuotedText.Unwrap(string.Join(Environment.NewLine, lines)));
            return 1;
        }
    }

    /// <returns>Null for an error that the user cannot correct.</returns>
    public static IEnumerable<string>? Describe(Exception error) => error switch
    {
        OptionsValidationException invalid => invalid.Failures,
        LabConfigurationException => [error.Message],
        InvalidDataException or UnauthorizedAccessException => [SettingsFile.DescribeError(error)],
        IOException { InnerException: AddressInUseException } => [$"Urls: {error.Message} Stop the other program or set Urls."],
        // An options constructor makes the passcode, and reflection wraps its exception.
        _ when error.GetBaseException() is CryptographicException cause =>
            [$"DemoApp cannot use this system's cryptography: {cause.Message} (on Linux, check OpenSSL and its configuration)."],
        _ => null,
    };

    /// <summary>Runs and disposes the application. If the lab has stopped it, the reason follows the log as the last line.</summary>
    /// <returns>The exit code of <paramref name="run"/>, or 1 if the lab has failed.</returns>
    public static async Task<int> RunToExitAsync(this WebApplication app, Func<Task<int>> run)
    {
        var failure = app.Services.GetService<LabFailure>();
        var exitCode = 0;
        try
        {
            exitCode = await run();
        }
        catch (OperationCanceledException)
        {
            // The host was stopped before it listened: by Ctrl-C, for a new lab, or by a lab that cannot start.
        }
        finally
        {
            await app.DisposeAsync();
            if (failure?.Reason is { } reason)
            {
                await Console.Error.WriteLineAsync($"DemoApp has stopped, because its lab cannot run: {reason.ReplaceLineEndings(" ")}");
                exitCode = 1;
            }
        }
        return exitCode;
    }
}
