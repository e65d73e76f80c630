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
    public static Windows Console { get; } = new([new(1440, 900), new(1366, 640)], []);

    public static Windows Stage { get; } = new([new(1280, 720)], [new(1920, 1080)]);

    public static Windows Phone { get; } = new([new(390, 664, MayScroll: true)], [new(320, 568, MayScroll: true), new(844, 390, MayScroll: true)]);

    public Window Main => Ci[0];
}
