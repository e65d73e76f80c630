namespace DemoApp.Tester.Verdicts;

/// <summary>One HTTP request to the application.</summary>
/// <param name="Url">As the user wrote it, with <c>{n}</c>.</param>
/// <param name="EndedAt">Null while it waits for its response.</param>
/// <param name="Error">The status or the error that it failed with; null if it succeeded or still waits.</param>
internal sealed record RequestSample(string Url, TimeSpan StartedAt, TimeSpan? EndedAt = null, string? Error = null)
{
    public bool IsServed => EndedAt is not null && Error is null;

    public TimeSpan GetWait(TimeSpan now) => (EndedAt ?? now) - StartedAt;
}
