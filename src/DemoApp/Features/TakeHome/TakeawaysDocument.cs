using DemoApp.Features.Diagnosis;
using DemoApp.Features.Room.Experiments;
using static DemoApp.Features.TakeHome.Block;

namespace DemoApp.Features.TakeHome;

/// <summary>
/// The text of the page to take home: the takeaways, and five things to do. Its reader may have heard a talk or sat at a desk, so it
/// mentions neither. Folded, it has to fit three screens of a phone.
/// </summary>
internal static class TakeawaysDocument
{
    public const string Title = "To take home";
    public const string Subtitle = "From DemoApp, the database outage you can click.";

    /// <param name="ending">Null once the screens have moved on. The takeaways are then those of the usual outage.</param>
    /// <param name="link">The presenter's address for the materials, if there is one.</param>
    /// <param name="isSecureContext">Whether the browser got the page over HTTPS or from its own machine.</param>
    public static ImmutableArray<Block> Create(Ending? ending, ReaderResults results, string? link, bool isSecureContext)
    {
        var takeaways = ending is { Takeaways.Length: 3 } ? ending.Takeaways : Takeaways.Usual;
        return
        [
            new Takeaway(1, takeaways[0]),
            .. Observe(results.Pods),
            new Takeaway(2, takeaways[1]),
            .. Observe(results.Timeouts),
            new Takeaway(3, takeaways[2]),
            .. Observe(results.Failover),

            new Heading("On Monday"),
            new ToDo("Pause your Redis, and time one request"),
            new Paragraph("On your laptop, silence it for ten seconds:"),
            Code.FromLine("redis-cli CLIENT PAUSE 10000"),

            new ToDo("Give your client short timeouts"),
            new Paragraph("In C#, with StackExchange.Redis:"),
            new Code(ShownCode.ReadRegion("options")),
            new Paragraph("These values are too short for slow or blocking commands, and for a distant Redis. Keep the timeout above "
                + "your slowest command. In a cloud, allow five seconds for a connect."),
            .. OtherClients.Describe(),

            new ToDo("Handle the error"),
            new Paragraph("A cache asks its source. A store answers 503. Repeat only what may run twice, a few times, "
                + "after a random pause."),

            new ToDo("With a second copy, let the client leave the dead one"),
            new Paragraph("Behind one address, the options above do that. With two addresses, StackExchange.Redis has a "
                + "connection group, ConnectGroupAsync. It copies no data, and cannot tell whether a write without a reply has run."),
            .. ProgramToCopy.Describe(isSecureContext),

            new ToDo("Rehearse it"),
            new Paragraph("DemoApp starts your service with COMMAND, takes its Redis away, and checks that URL recovers:"),
            Code.FromLine("demoapp test --url URL -- COMMAND"),
            .. DescribeSource(link),
        ];
    }

    private static Block[] DescribeSource(string? link)
    {
        if (link is null)
        {
            return [new Paragraph("If you do not have DemoApp, ask the presenter.")];
        }
        return [new Paragraph("The presenter's materials are here:"), new Link(link)];
    }

    private static Block[] Observe(ImmutableArray<string> sentences) =>
        sentences.IsEmpty ? [] : [new Observation(string.Join(' ', sentences))];
}
