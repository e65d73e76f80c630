using DemoApp.Tester.Clients;
using static DemoApp.Features.TakeHome.Block;

namespace DemoApp.Features.TakeHome;

/// <summary>The settings for readers who do not write C#. They come from the table behind the test's advice.</summary>
internal static class OtherClients
{
    private static readonly string[] Names = ["ioredis", "node-redis", "redis-py"];

    public static IEnumerable<Fold> Describe() =>
    [
        .. Names.Select(ClientLibrary.Find).Select(library => new Fold(library.Name, DescribeSettings(library))),
        new Fold("any other", [DescribeBehaviour(ClientLibrary.Unknown)]),
    ];

    private static ImmutableArray<Block> DescribeSettings(ClientLibrary library)
    {
        // Such a setting is complete. A reader who added the others to it could overwrite a part of it.
        if (library.DeadConnections.Contains(library.Timeout, StringComparison.Ordinal))
        {
            return
            [
                new Paragraph("To limit a request's wait, give up a silent connection, and reconnect soon:"),
                Code.FromLine(library.DeadConnections),
            ];
        }
        return
        [
            new Paragraph("Set all three. To limit a request's wait:"),
            Code.FromLine(library.Timeout),
            new Paragraph("To give up a silent connection:"),
            Code.FromLine(library.DeadConnections),
            new Paragraph("To reconnect soon:"),
            Code.FromLine(library.Reconnect),
        ];
    }

    private static Paragraph DescribeBehaviour(ClientLibrary library) => new(
        $"To limit a request's wait, use {library.Timeout}. To give up a silent connection, use {library.DeadConnections}. "
        + $"Also turn on {library.Reconnect}.");
}
