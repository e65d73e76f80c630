using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Features.Talk.Stories;

namespace DemoApp.Features.Console;

/// <summary>The tables of docs/speaker-notes.md, so that the console shows what the printed page says.</summary>
internal sealed partial record SpeakerNotes(
    ImmutableArray<Cue> Cues, ImmutableArray<SlideCue> Slides, ImmutableArray<LessonCue> Lessons,
    ImmutableArray<AudienceQuestion> Questions, ImmutableArray<RunningOrder> Orders)
{
    public static SpeakerNotes Load()
    {
        using var reader = new StreamReader(typeof(SpeakerNotes).Assembly.GetManifestResourceStream("DemoApp.speaker-notes.md")!);
        var lines = reader.ReadToEnd().ReplaceLineEndings("\n").Split('\n');
        return new(
            [.. ReadTable(lines, "act").Select(ToCue)],
            [.. ReadTable(lines, "slide").Select(row => new SlideCue(row["slide"], ToLines(row["say"])))],
            [.. ReadTable(lines, "lesson").Select(ToLessonCue)],
            [.. ReadTable(lines, "question").Select(row => new AudienceQuestion(row["question"], row["answer"]))],
            [.. RunningOrder.Read([.. ReadTable(lines, "part")])]);
    }

    private static Cue ToCue(Dictionary<string, string> row) =>
        new(FindAct(row["act"]), row["the room sees"], ToLines(row["say"]));

    private static LessonCue ToLessonCue(Dictionary<string, string> row) =>
        new(LessonScript.All.Single(script => script.Title == row["lesson"]).Id, row["while it plays"], row["at its result"]);

    private static Act FindAct(string title) => StoryActs.All.Single(act => StoryActs.Title(act) == title);

    private static ImmutableArray<CueLine> ToLines(string cell) => [.. cell.Split("<br>").Select(ToLine)];

    private static CueLine ToLine(string text)
    {
        var condition = Condition().Match(text);
        var setup = condition.Groups["setup"].Value.Replace(" ", "", StringComparison.Ordinal);
        return new(text[condition.Length..], condition.Success ? Enum.Parse<TalkSetup>(setup, ignoreCase: true) : TalkSetup.Any);
    }

    /// <summary>Returns the rows of the table whose first column has this heading, each with its cells by heading.</summary>
    private static IEnumerable<Dictionary<string, string>> ReadTable(string[] lines, string heading)
    {
        var rows = lines.SkipWhile(line => !line.StartsWith($"| {heading} |", StringComparison.Ordinal))
            .TakeWhile(line => line.StartsWith('|')).Select(ReadCells).ToArray();
        return rows[2..].Select(row => rows[0].Zip(row).ToDictionary());
    }

    /// <summary>Keeps the text of links and code. The console renders the asterisks of bold text.</summary>
    private static string[] ReadCells(string line) =>
        Link().Replace(line, "${text}").Replace("`", "", StringComparison.Ordinal).Trim('|').Split('|', StringSplitOptions.TrimEntries);

    [GeneratedRegex(@"\[(?<text>[^\]]+)\]\([^)]+\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"^\*(?<setup>[\w ]+):\* ")]
    private static partial Regex Condition();
}

/// <summary>One state of the talk. An act with two cues has one for while it runs. Otherwise only its first line fits then.</summary>
/// <param name="Act">The act's name in the API.</param>
internal sealed record Cue(Act Act, string Sees, ImmutableArray<CueLine> Say);

/// <param name="Id">The slide's name in the API.</param>
internal sealed record SlideCue(string Id, ImmutableArray<CueLine> Say);

/// <param name="Result">Fits only a lesson that went as announced.</param>
internal sealed record LessonCue(string Id, string Playing, string Result);

/// <param name="When">The setup that the line fits. The notes name it in italics before the line.</param>
internal sealed record CueLine(string Text, TalkSetup When);

[JsonConverter(typeof(JsonStringEnumConverter<TalkSetup>))]
internal enum TalkSetup
{
    Any,
    WithPhones,
    WithoutPhones,
    OneCluster,
    SeveralClusters,
    WhileItRefuses,
    WhileItIsSilent,
    WithCalico,
    WithAnotherFederation,
    OnTheRouteGroup,
    IfAllReply,
    IfSomeFail,
}

internal sealed record AudienceQuestion(string Question, string Answer);
