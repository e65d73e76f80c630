using System.Runtime.CompilerServices;
using Xunit;

namespace DemoApp.Testing;

/// <summary>Compares a text with a committed file. With <c>REWRITE_TRANSCRIPTS=1</c> it rewrites the file instead.</summary>
internal static class Approved
{
    private const string Switch = "REWRITE_TRANSCRIPTS";
    private const int MaxDiffLines = 60;

    /// <param name="file">The path, absolute or relative to the folder of the calling test.</param>
    public static void Check(string file, string text, [CallerFilePath] string caller = "")
    {
        var path = Path.GetFullPath(file, Path.GetDirectoryName(caller)!);
        if (Environment.GetEnvironmentVariable(Switch) == "1")
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, string.Join('\n', SplitLines(text)) + "\n");
        }

        Assert.True(File.Exists(path), $"{path} is missing. Run the test with {Switch}=1 to write it, and read it before you commit it.");
        var diff = Diff(File.ReadAllText(path), text);
        if (diff.Count > 0)
        {
            var shown = string.Join('\n', diff.Take(MaxDiffLines));
            var rest = diff.Count > MaxDiffLines ? $"\n... and {diff.Count - MaxDiffLines} more lines" : "";
            Assert.Fail($"The text (+) differs from {path} (-). If it is right, run the test with {Switch}=1.\n{shown}{rest}");
        }
    }

    /// <summary>Lists the changed lines. Each group begins with its line number and its heading: the last line without an indent.</summary>
    public static List<string> Diff(string committed, string actual)
    {
        var (before, after) = (SplitLines(committed), SplitLines(actual));
        if (before.SequenceEqual(after))
        {
            return [];
        }

        var common = CountCommonLines(before, after);
        List<string> diff = [];
        var (i, j, isInGroup) = (0, 0, false);
        while (i < before.Length || j < after.Length)
        {
            if (i < before.Length && j < after.Length && before[i] == after[j])
            {
                (i, j, isInGroup) = (i + 1, j + 1, false);
                continue;
            }

            if (!isInGroup)
            {
                var heading = before.Take(i).LastOrDefault(line => line.Length > 0 && line[0] != ' ');
                diff.Add($"@@ line {i + 1} @@ {heading}".TrimEnd());
                isInGroup = true;
            }

            var isRemoved = j == after.Length || (i < before.Length && common[i + 1, j] >= common[i, j + 1]);
            diff.Add(isRemoved ? $"- {before[i++]}" : $"+ {after[j++]}");
        }
        return diff;
    }

    /// <summary>Git on Windows may check the file out with CRLF, and <c>AppendLine</c> writes CRLF there.</summary>
    private static string[] SplitLines(string text) => text.ReplaceLineEndings("\n").TrimEnd('\n').Split('\n');

    /// <returns>At [i, j], the length of the longest common subsequence of <c>before[i..]</c> and <c>after[j..]</c>.</returns>
    private static int[,] CountCommonLines(string[] before, string[] after)
    {
        var common = new int[before.Length + 1, after.Length + 1];
        for (var i = before.Length - 1; i >= 0; i--)
        {
            for (var j = after.Length - 1; j >= 0; j--)
            {
                common[i, j] = before[i] == after[j] ? common[i + 1, j + 1] + 1 : Math.Max(common[i + 1, j], common[i, j + 1]);
            }
        }
        return common;
    }
}
