using DemoApp.Features.Talk.Guidance;
using Xunit;

namespace DemoApp.Tests.ResultTables;

public sealed class GuideTableTests
{
    [Fact]
    public void Guide_InEachState_IsAsTheTableSays() => Table.Check("guide.txt", Describe);

    private static IEnumerable<Field> Describe(string row)
    {
        var situation = Situation.Play(row);
        var (world, stop) = (situation.World, situation.Stop);
        var outage = LessonMenu.AddTo(OutageStatus.Find(world), world, stop);
        var view = GuideView.Create(outage, world, stop);

        yield return Field.List(
            "outage", $"screen {outage.Screen}", $"phase {outage.Phase}", $"act {outage.Act}", $"in {outage.Cluster}",
            Field.If(outage.Ended, "ended"), outage.Lesson);
        yield return Field.Lines("ending", TakeawayTableTests.Summarize(outage.Ending));
        yield return Field.Lines("menu", Describe(outage.Lessons));
        var guide = Field.Lines("guide", Describe(view?.Next ?? NextStep.None));
        if (view is not null)
        {
            GuideEntry[] entries = [.. view.Steps, .. view.Lessons];
            yield return new("list", string.Join(" / ", entries.Select(entry => Describe(entry, view.Current))));
            yield return Field.Lines("texts", entries.Select(entry => entry.Text));
            yield return guide;
            yield return Field.List(
                "offers", view.StartOver?.Label, Field.If(view.IsUnderWay, "under way"), Field.If(view.OffersStory, "story"),
                Field.If(!view.Cancellable.IsEmpty, $"cancel {string.Join(" and ", view.Cancellable)}"));
        }

        // The API and the assistants get a next action for each cluster.
        foreach (var cluster in world.Clusters)
        {
            var next = Field.Lines($"next in {cluster.Name}", Describe(new Guide(cluster, world, stop).Next(outage)));
            yield return next.Text.Length > 0 && next.Text == guide.Text ? next with { Text = "the guide's" } : next;
        }
    }

    private static string Describe(GuideEntry entry, string? current)
    {
        var text = $"{entry.Title}{Field.If(entry.IsDone, " (done)")}";
        return entry.Id == current ? $"[{text}]" : text;
    }

    private static IEnumerable<string?> Describe(NextStep step) =>
    [
        step.Advice,
        Field.If(step.Action is not null, $"button {Describe(step.Action)}"),
        Field.If(step.Waiting is not null, $"waiting \"{step.Waiting}\""),
        .. step.Others.Select(other => $"or {Describe(other)}"),
        .. step.Kubectl.Select(PlanTableTests.Prompt),
    ];

    private static IEnumerable<string?> Describe(LessonMenu? menu) => menu is null ? [] :
    [
        menu.Advice,
        .. menu.Offers.Select(offer =>
            $"{offer.Id}{Field.If(offer.Id == menu.Next, " (next)")}{Field.If(offer.Played, " (played)")}: "
            + $"{Describe(offer.Action)}{offer.Unavailable}"),
    ];

    private static string? Describe(NextAction? action)
    {
        if (action is null)
        {
            return null;
        }

        var name = Field.If(action.Name != action.Label, $" ({action.Name})");
        return $"\"{action.Label}\"{name} {action.Request}{Field.If(action.Fallback is not null, $", or else {action.Fallback}")}";
    }
}
