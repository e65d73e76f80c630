namespace DemoApp.Features.Room;

/// <summary>Holds whether attendees' pages offer the page to take home. They do while the stage shows the takeaways.</summary>
internal sealed class TakeawaysOffer
{
    private volatile bool isOn;

    public bool IsOn
    {
        get => isOn;
        set => isOn = value;
    }
}
