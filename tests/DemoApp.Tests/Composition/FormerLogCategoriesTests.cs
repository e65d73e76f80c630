using DemoApp.Composition;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Tests.Composition;

public sealed class FormerLogCategoriesTests
{
    [Theory]
    [InlineData("DemoApp.Testdb", "Redis.TestdbMonitor")]
    [InlineData("demoapp.testdb.*", "Redis.Routes.Failback")]
    [InlineData("DemoApp.Testdb.Probing.OwnDatabaseProbe", "Redis.Probing.LocalDatabaseProbe")]
    [InlineData("DemoApp.Clusters.ClusterWatcher", "Kubernetes.ClusterWatcher")]
    [InlineData("DemoApp.Operations", "Features.Operations.Engine.OperationAudit")]
    [InlineData("DemoApp.Features.Operations.OperationAudit", "Features.Operations.Engine.OperationAudit")]
    [InlineData("DemoApp.Features.Operations", "Features.Talk.Stories.StoryRunner")]
    [InlineData("DemoApp.Operations.Keeping.OperationKeeper", "Features.Operations.Storage.OperationStore")]
    [InlineData("DemoApp.Operations.Stories.StoryTeller", "Features.Talk.Stories.StoryRunner")]
    [InlineData("DemoApp.Timeline", "Features.Reports.Storage.ReportWriter")]
    [InlineData("DemoApp.Features.Reports.Storage.DiskKeeper", "Features.Reports.Storage.ReportStore")]
    [InlineData("DemoApp.Timeline.Keeping.ConfigMapKeeper", "Features.Reports.Storage.ReportStore")]
    [InlineData("DemoApp.Hosting", "Composition.ClusterFollower")]
    [InlineData("DemoApp.Hosting", "Auth.Keys.SessionFile")]
    [InlineData("DemoApp.Admin", "Auth.SignOuts")]
    [InlineData("DemoApp.Failures", "Platform.Errors.FailuresMiddleware")]
    [InlineData("DemoApp.Assistants", "Features.Mcp.McpToolFilter")]
    public void Filter_WithAFormerCategory_AppliesToTodaysLogger(string former, string type)
    {
        Assert.NotNull(typeof(FormerLogCategories).Assembly.GetType($"DemoApp.{type}"));

        Assert.Equal(LogLevel.Debug, GetLevel($"DemoApp.{type}", $"LogLevel:{former}=Debug"));
        Assert.Equal(LogLevel.Debug, GetLevel($"DemoApp.{type}", $"Console:LogLevel:{former}=Debug"));
        Assert.Equal(LogLevel.Warning, GetLevel("DemoApp.Lab.Hosting.LabService", $"LogLevel:{former}=Debug"));
    }

    [Theory]
    [InlineData("DemoApp.Operations.Keeping")]
    [InlineData("DemoApp.Features.Operations.Storage")]
    public void Filter_MoreSpecificOrWithTodaysName_Wins(string category) => Assert.Equal(LogLevel.Error, GetLevel(
        "DemoApp.Features.Operations.Storage.OperationStore", $"LogLevel:{category}=Error", "LogLevel:DemoApp.Operations=Debug"));

    private static LogLevel GetLevel(string category, params string[] settings)
    {
        var configuration = new ConfigurationBuilder().AddCommandLine(["LogLevel:DemoApp=Warning", .. settings]).Build();
        var services = new ServiceCollection().AddLogging(logging => logging.AddConfiguration(configuration).AddConsole());
        services.AddFormerLogCategories();
        services.AddReleasedLoggers();
        using var provider = services.BuildServiceProvider();
        var logger = typeof(FormerLogCategories).Assembly.GetType(category) is { } type
            ? (ILogger)provider.GetRequiredService(typeof(ILogger<>).MakeGenericType(type))
            : provider.GetRequiredService<ILoggerFactory>().CreateLogger(category);
        return Enum.GetValues<LogLevel>().First(logger.IsEnabled);
    }
}
