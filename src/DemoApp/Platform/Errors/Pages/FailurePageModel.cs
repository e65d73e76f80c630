using System.Globalization;
using DemoApp.Platform.Html;

namespace DemoApp.Platform.Errors.Pages;

/// <summary>The model of FailurePage.cshtml. Nothing in it comes from Redis or Kubernetes, so the page works without both.</summary>
public sealed class FailurePageModel
{
    internal FailurePageModel(Failure failure, IEnumerable<string> sites, string? notice, RoomStatus room)
    {
        (Failure, Notice, RefreshSeconds) = (failure, notice, room.RefreshSeconds());
        HasPods = room.HasPods;
        Origin = room.DescribeOrigin(failure);
        Status = failure.Site is { } name ? room.FailPage(name) : FailPageStatus.Unknown;
        OtherShop = sites.FirstOrDefault(site => site != failure.Site && !room.IsShopDown(site));
    }

    internal Failure Failure { get; }

    /// <summary>A site whose shop is up; null if there is none.</summary>
    internal string? OtherShop { get; }

    internal bool HasPods { get; }

    internal FailPageStatus Status { get; }

    /// <summary>Tells attendees whether the outage is intended.</summary>
    internal string Origin { get; }

    /// <summary>An automatic reload may meet a busy or faulty server. Only the page of an outage follows the feed instead.</summary>
    internal bool ShouldRetry => Failure is { IsOutage: false, Status: 429 or >= 500 };

    internal int RefreshSeconds { get; }

    internal string? Notice { get; }

    internal RoomCardModel Card { get; init; } = RoomCardModel.Empty;

    /// <summary>The word that the console and the stage also use for this kind of outage.</summary>
    internal string State => Failure.Kind == FailureKind.NoAnswer ? "Silent" : "Down";

    /// <summary>The format must match that of failure-view.js, which keeps counting after the page has loaded.</summary>
    internal string OutageDuration => (int)(Failure.At - Failure.Since!.Value).TotalSeconds switch
    {
        < 1 => "a moment",
        < 120 and var seconds => $"{seconds} s",
        var seconds => $"{seconds / 60} min",
    };

    /// <summary>An outage's sentence repeats "Your request", unless it has a message or is about the route group.</summary>
    internal bool HasSentence => !Failure.IsOutage || Failure.Message is not null || IsAboutRouteGroup;

    private bool IsAboutRouteGroup => HasPods && Failure.Request?.Service is null;

    /// <summary>Splits the failure's sentence into plain text and the names of services and clusters, which the page sets as code.</summary>
    internal IEnumerable<(string Text, bool IsName)> SentenceParts()
    {
        if (Failure.Message is { } message)
        {
            return [(message, false)];
        }
        // "Cannot connect to {0} in {1}." splits into text at even positions and argument indexes at odd ones.
        var words = Failure.Words;
        return words.Format.Split('{', '}').Select((part, i) =>
            i % 2 == 0 ? (part, false) : ($"{words.GetArgument(int.Parse(part, CultureInfo.InvariantCulture))}", true));
    }

    internal static string IsoTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture);
}
