using DemoApp.Features.Room.Experiments;
using static DemoApp.Features.TakeHome.Block;

namespace DemoApp.Features.TakeHome;

/// <summary>The part of the page that has examples/takeaway: the program, the commands that try it, and the link that saves it.</summary>
internal static class ProgramToCopy
{
    private const string FileName = "takeaway.cs";

    public static Block[] Describe(bool isSecureContext)
    {
        var program = new Code(ShownCode.ReadFile(FileName));
        var commands = new Code([.. ShownCode.ReadFile("try.sh").Where(line => !line.Text.StartsWith("#!", StringComparison.Ordinal))]);
        var fold = new Fold("A complete program to try",
        [
            new Paragraph($"Save this as {FileName} in an empty folder. It needs the .NET 11 SDK, and fetches its own package."),
            program,
            new Paragraph("Install redis-server, and run these commands in that folder, in Bash or zsh (on Windows, in WSL). They start "
                + "two servers, pause the first, run the program twice, and end both servers."),
            commands,
            new Paragraph("With the paused server's address alone, no request gets a reply. With both addresses, the second server "
                + "replies to each within milliseconds. These two servers share no data. In your service, give it copies of one "
                + "database that all take writes. With the one address of a Service in front of them, requests fail until a new "
                + "connection has reached a copy that serves."),
        ]);
        return [fold, CreateDownload(program, isSecureContext)];
    }

    /// <summary>Over plain HTTP from another machine, Chromium blocks the download of a source file, but allows text.</summary>
    private static Download CreateDownload(Code program, bool isSecureContext)
    {
        const string Label = "Save the program";
        var data = Uri.EscapeDataString($"{program.Text}\n");
        if (isSecureContext)
        {
            // A browser may add ".txt" to the name of what is declared as text.
            return new(Label, FileName, $"data:application/octet-stream,{data}", Hint: null);
        }
        return new(Label, $"{FileName}.txt", $"data:text/plain;charset=utf-8,{data}", Hint: $"Then rename it to {FileName}.");
    }
}
