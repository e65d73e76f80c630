namespace DemoApp.Composition;

/// <summary>Keeps log filters working that name a category of an earlier release, such as <c>Logging:LogLevel:DemoApp.Testdb</c>.</summary>
internal static class FormerLogCategories
{
    private static readonly (string Former, string Current)[] Prefixes =
    [
        ("DemoApp.Admin", "DemoApp.Auth"),
        ("DemoApp.Assistants.ToolBorder", "DemoApp.Features.Mcp.McpToolFilter"),
        ("DemoApp.Clusters", "DemoApp.Kubernetes"),
        ("DemoApp.Failures", "DemoApp.Platform.Errors"),
        ("DemoApp.Features.Operations.Storage.OperationClaims", "DemoApp.Features.Operations.Storage.LeaseManager"),
        ("DemoApp.Features.Operations.Storage.OperationKeeper", "DemoApp.Features.Operations.Storage.OperationStore"),
        ("DemoApp.Features.Reports.Storage.ConfigMapKeeper", "DemoApp.Features.Reports.Storage.ReportStore"),
        ("DemoApp.Features.Reports.Storage.DiskKeeper", "DemoApp.Features.Reports.Storage.ReportStore"),
        ("DemoApp.Hosting", "DemoApp.Composition"),
        ("DemoApp.Hosting.Keys", "DemoApp.Auth.Keys"),
        ("DemoApp.Operations", "DemoApp.Features.Operations"),
        ("DemoApp.Operations.Keeping", "DemoApp.Features.Operations.Storage"),
        ("DemoApp.Operations.Keeping.OperationClaims", "DemoApp.Features.Operations.Storage.LeaseManager"),
        ("DemoApp.Operations.Keeping.OperationKeeper", "DemoApp.Features.Operations.Storage.OperationStore"),
        ("DemoApp.Operations.Stories.StoryTeller", "DemoApp.Features.Operations.Stories.StoryRunner"),
        ("DemoApp.Testdb", "DemoApp.Redis"),
        ("DemoApp.Testdb.Probing.OwnDatabaseProbe", "DemoApp.Redis.Probing.LocalDatabaseProbe"),
        ("DemoApp.Testdb.Probing.TestdbLookout", "DemoApp.Redis.Probing.LocalDatabaseProbe"),
        ("DemoApp.Timeline.Keeping", "DemoApp.Features.Reports.Storage"),
        ("DemoApp.Timeline.Keeping.ConfigMapKeeper", "DemoApp.Features.Reports.Storage.ReportStore"),
        ("DemoApp.Timeline.Keeping.DiskKeeper", "DemoApp.Features.Reports.Storage.ReportStore"),
    ];

    public static void AddFormerLogCategories(this IServiceCollection services) => services.PostConfigure<LoggerFilterOptions>(options =>
    {
        // Among rules for the same category the last one wins: a longer former name beats a shorter one, and the current name beats both.
        var translated =
            from rule in options.Rules
            where rule.CategoryName is not null
            orderby rule.CategoryName!.Length
            from prefix in Prefixes
            let category = Translate(rule.CategoryName!.TrimEnd('*'), prefix.Former, prefix.Current)
            where category is not null && !IsImplied(rule.CategoryName!.TrimEnd('*'), category)
            select new LoggerFilterRule(rule.ProviderName, category, rule.LogLevel, rule.Filter);
        foreach (var (index, rule) in translated.ToList().Index())
        {
            options.Rules.Insert(index, rule);
        }
    });

    private static string? Translate(string category, string former, string current)
    {
        if (Covers(former, category))
        {
            return current + category[former.Length..];
        }

        var coversOnlyFormer = Covers(category, former) && !Covers(category, current);
        return coversOnlyFormer ? current : null;
    }

    /// <summary>A rule that a broader translation of the same filter implies would only outrank the user's more specific filters.</summary>
    private static bool IsImplied(string filter, string category) => Prefixes
        .Where(prefix => Covers(prefix.Former, filter))
        .Select(prefix => Translate(filter, prefix.Former, prefix.Current))
        .OfType<string>()
        .Any(translation => translation.Length < category.Length && Covers(translation, category));

    private static bool Covers(string prefix, string category) => category.StartsWith(prefix, StringComparison.OrdinalIgnoreCase);
}
