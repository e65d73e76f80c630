using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary>Runs the command that the arguments name. Without one, it starts the demo.</summary>
internal static class Commands
{
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] args, Func<StartOptions, Task> serve)
    {
        var folders = AppFolders.Find(AppContext.BaseDirectory);
        var typed = Arguments.Read(args);
        if (OtherCommands.Answer(typed, folders) is { } answer)
        {
            Console.WriteLine(answer);
            return 0;
        }
        foreach (var ignored in typed.Ignored)
        {
            await Console.Error.WriteLineAsync($"Ignored: {ignored}");
        }
        await serve(new(folders, typed.Settings, typed.ToRoom));
        return Environment.ExitCode;
    }
}

/// <summary>What the command line asks of the demo's start.</summary>
/// <param name="Settings">The arguments that go to the configuration.</param>
/// <param name="Room">Whether <c>--room</c> was given.</param>
internal sealed record StartOptions(AppFolders Folders, IReadOnlyList<string> Settings, bool Room);
