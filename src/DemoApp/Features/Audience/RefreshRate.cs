namespace DemoApp.Features.Audience;

/// <summary>How often the shop's page refreshes itself, for all attendees alike. Every page says it; the presenter may change it.</summary>
internal sealed class RefreshRate(AudienceOptions options)
{
    /// <summary>An hour: beyond it "by itself" means nothing to who looks at a phone.</summary>
    public const int Most = 3600;

    private volatile int seconds = options.Refresh;

    /// <summary>0: never by itself.</summary>
    public int Seconds
    {
        get => seconds;
        set => seconds = value;
    }
}
