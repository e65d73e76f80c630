using System.Text.RegularExpressions;

namespace DemoApp.Kubernetes;

/// <summary>Collects the last messages of rladmin. Its last line often has only a progress bar, and not the cause of a failure.</summary>
internal sealed partial class RladminOutput
{
    private const int MaxMessages = 4;

    private string[] messages = [];
    private string lastLine = "";

    public string Summary => messages.Length > 0 ? string.Join(' ', messages) : lastLine;

    public void Add(string line)
    {
        lastLine = line;
        if (ProgressBar().Replace(line, "") is { Length: > 0 } message)
        {
            messages = [.. messages.Append(message).Distinct().TakeLast(MaxMessages)];
        }
    }

    [GeneratedRegex(@"^\d+% \[.*?Elapsed Time: [\d:]+\s*")]
    private static partial Regex ProgressBar();
}
