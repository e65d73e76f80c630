namespace DemoApp.Tester.Requests;

/// <summary>One HTTP request to the application.</summary>
/// <param name="Url">As the user wrote it, with its placeholders.</param>
/// <param name="Number">The value of <c>{n}</c>, and the end of <c>{id}</c>.</param>
internal sealed record RequestSample(string Url, long Number, TimeSpan StartedAt)
{
    /// <summary>Null while it waits for its response.</summary>
    public TimeSpan? EndedAt { get; init; }

    /// <summary>Null unless it got a response.</summary>
    public int? Status { get; init; }

    /// <summary>Where a redirect leads, without a query, which may have a secret. Only a probe has it.</summary>
    public string? Location { get; init; }

    /// <summary>The first line of an error's response, unless that is a page. Only a probe has it.</summary>
    public string? ErrorText { get; init; }

    /// <summary>Why it ended without a response.</summary>
    public string? NetworkError { get; init; }

    /// <summary>Whether it got no connection, so that the application has surely not handled it.</summary>
    public bool FailedToConnect { get; init; }

    public bool IsOpen => EndedAt is null;

    public bool Succeeded => Status < 400;

    /// <summary>The status, or what it got instead.</summary>
    public string Outcome => Status is { } status ? $"{status}" : NetworkError ?? "no response";

    public TimeSpan GetWait(TimeSpan now) => (EndedAt ?? now) - StartedAt;

    /// <summary>Whether it ended at that time or later, or has not ended yet.</summary>
    public bool LastedUntil(TimeSpan time) => IsOpen || EndedAt >= time;
}
