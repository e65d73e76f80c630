using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using static DemoApp.Features.TakeHome.Block;

namespace DemoApp.Features.TakeHome;

/// <summary>The text of the page to take home. It says only what was observed, and names nothing that its reader cannot get.</summary>
internal static class TakeawaysDocument
{
    public const string Title = "To take home";
    public const string Subtitle = "What a Redis outage teaches about your own service.";

    /// <summary>The talk and the manual have the same words, which a test checks.</summary>
    public const string WhenToUsePolly = "With one Redis, the client's own timeouts are enough. "
        + "Use Polly when a call may go to a second database, because its timeout limits all attempts together.";

    /// <param name="ending">Null once the screens have moved on. The takeaways are then those of the usual outage.</param>
    /// <param name="link">The presenter's address for the materials, if there is one.</param>
    public static ImmutableArray<Block> Create(Ending? ending, ImmutableArray<Guess> guesses, OwnResults own, string? link)
    {
        var headlines = ending is { Takeaways.Length: 3 } ? ending.Takeaways : Takeaways.Usual;
        var results = ReaderResults.Create(guesses, own);
        return
        [
            new Heading("With one Redis, set the client's timeouts"),
            new Paragraph("By default, StackExchange.Redis waits 5 s for a Redis that does not answer. With these options, a call fails "
                + "after about half a second, and your service starts even while Redis is down:"),
            new Code(ShownCode.ReadRegion("options")),
            new Paragraph(WhenToUsePolly),
            new Paragraph("To try your own service, make the Redis on your laptop silent for ten seconds, and time one request:"),
            new Code([new("redis-cli CLIENT PAUSE 10000", IsNew: false)]),

            new Heading($"1. {headlines[0]}"),
            .. Observe(results.Pods),
            new Paragraph("Kubernetes only knows that a pod runs. To know whether the database works, ask the database, and wait at "
                + "most 1,000 ms. This and the following code need StackExchange.Redis 4:"),
            new Code(ShownCode.ReadRegion("ping")),

            new Heading($"2. {headlines[1]}"),
            .. Observe(results.Timeouts),
            new Paragraph("A silent database sends no error, so the caller has to stop waiting. The options above do that."),

            new Heading($"3. {headlines[2]}"),
            .. Observe(results.Failover),
            new Paragraph("You can fail over only to a replica that already has your data, so set it up while all is well."),
            new Paragraph("Your client must also reach it. A Kubernetes Service chooses a database for each connection, and not for each "
                + "request, so a connection to the silent one stays stuck until the client gives it up."),

            .. DescribeProgram(),
            .. DescribeLink(link),
        ];
    }

    private static Block[] DescribeProgram() =>
    [
        new Heading("A complete program"),
        new Paragraph("Save this as takeaway.cs in an empty folder. It needs the .NET SDK 10 or later, and fetches its own packages."),
        new Code(ShownCode.ReadFile("takeaway.cs")),
        new Paragraph("Install redis-server, and run these commands in that folder, in Bash or zsh (on Windows, in WSL). They start two "
            + "servers, pause the first, run the program twice, and end both servers."),
        new Code([.. ShownCode.ReadFile("try.sh").Where(line => !line.Text.StartsWith("#!", StringComparison.Ordinal))]),
        new Paragraph("With the paused server's address alone, no request gets a reply. With both addresses, each gets one after about "
            + "200 ms. These two servers share no data. In your service, give it the addresses of replicas of one database, or the one "
            + "address of the Service in front of them. A Service that picks at random between two sends all four connections to the "
            + "silent one in one start of 16."),
    ];

    private static Block[] DescribeLink(string? link) => link is null ? [] : [new Heading("The talk's materials"), new Link(link)];

    private static IEnumerable<Block> Observe(ImmutableArray<string> sentences) => sentences.Select(text => new Observation(text));
}
