namespace DemoApp.Platform.Targets;

internal static class TeamName
{
    /// <summary>Returns <see cref="WorkshopOptions.Team"/>, or null in a lab that is no team's.</summary>
    public static string? FindTeam(this HttpContext? http) =>
        http?.RequestServices?.GetService<WorkshopOptions>() is { IsTeam: true } options ? options.Team : null;

    /// <summary>Returns what the title of every page begins with, so that an instructor can tell ten tabs apart.</summary>
    public static string GetTitlePrefix(this HttpContext? http) => http.FindTeam() is { } team ? $"{team} · " : "";
}
