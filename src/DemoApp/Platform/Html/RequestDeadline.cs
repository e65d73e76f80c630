namespace DemoApp.Platform.Html;

/// <summary>How long a request may wait for Redis. Each page is told, so that the browser does not give up before the server.</summary>
internal sealed record RequestDeadline(TimeSpan Value);
