namespace DemoApp.Platform.Errors;

/// <summary>What every attendee is to read just now, above the shop and on its fail page. Null: nothing.</summary>
internal sealed class RoomNotice
{
    private volatile string? text;

    public string? Text
    {
        get => text;
        set => text = value;
    }
}
