namespace DemoApp.EndToEnd.Scenes;

/// <param name="MayScroll">Whether the page may be higher than the window.</param>
internal sealed record Window(int Width, int Height, bool MayScroll = false)
{
    public override string ToString() => $"{Width}x{Height}";
}

/// <summary>The window sizes in which the layout of a page is checked.</summary>
/// <param name="Ci">The sizes of the CI tier. A screen's text is read in the first.</param>
/// <param name="Full">The further sizes of the full tier.</param>
internal sealed record Windows(Window[] Ci, Window[] Full)
{
    /// <summary>From a width of 56rem, layout.css gives the shop a column instead of a tab.</summary>
    private const int ShopColumnWidth = 56 * 16;

    public static Window HalfALaptop { get; } = new(683, 640);

    public static Window UprightPhone { get; } = new(390, 664, MayScroll: true);

    public static Windows Console { get; } = new(
        [new(1440, 900), new(1366, 640), HalfALaptop],
        [
            new(640, 585), new(720, 800), new(960, 600), new(960, 950), new(820, 1180), new(1024, 768), new(1093, 512), new(1280, 590),
            new(1536, 730), new(2560, 1300), .. ChooseSizes(count: 5, new Random(1)), UprightPhone, new(320, 568, MayScroll: true),
        ]);

    public static Windows NarrowConsole { get; } = new([HalfALaptop], [.. Console.Full.Where(window => window.Width < ShopColumnWidth)]);

    public static Windows Stage { get; } = new([new(1280, 720)], [new(1920, 1080), new(1024, 768)]);

    public static Windows Phone { get; } = new([UprightPhone], [new(320, 568, MayScroll: true), new(844, 390, MayScroll: true)]);

    public Window Main => Ci[0];

    private static IEnumerable<Window> ChooseSizes(int count, Random random) =>
        Enumerable.Range(0, count).Select(_ => new Window(random.Next(683, 1537), random.Next(600, 1181)));
}
