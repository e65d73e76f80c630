namespace DemoApp.Platform.Errors;

/// <summary>Holds the notice that every attendee sees at the top of the shop and of the fail pages. Null means that there is none.</summary>
internal sealed class RoomNotice
{
    private volatile string? text;

    public string? Text
    {
        get => text;
        set => text = value;
    }
}
