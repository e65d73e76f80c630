namespace DemoApp.Platform.Errors;

/// <summary>
/// In an outage every request gets the same page: it is put together once a second, not once a request.
/// </summary>
internal sealed class FailurePages(IReadOnlyList<string> sites, RoomNotice notice)
{
    private volatile Rendered? last;

    public FailureMarkup Of(Failure failure)
    {
        if (!failure.IsOutage || failure.FormAction is not null)
        {
            return Render(failure, notice.Text);
        }
        var (alike, text) = (
            failure with { TraceId = "", At = new(failure.At.Ticks - (failure.At.Ticks % TimeSpan.TicksPerSecond), failure.At.Offset) },
            notice.Text);
        if (last is { } known && known.Failure == alike && known.Notice == text)
        {
            return known.Markup;
        }
        var rendered = new Rendered(alike, text, Render(alike, text));
        last = rendered;
        return rendered.Markup;
    }

    private FailureMarkup Render(Failure failure, string? text) =>
        FailurePage.Render(failure, [.. sites.Where(site => site != failure.Site)], text);

    private sealed record Rendered(Failure Failure, string? Notice, FailureMarkup Markup);
}
