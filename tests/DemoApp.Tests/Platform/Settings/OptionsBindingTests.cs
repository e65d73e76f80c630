using DemoApp.Auth;
using DemoApp.Auth.Issuer;
using DemoApp.Features.Audience;
using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports;
using DemoApp.Features.Shop;
using DemoApp.Features.Stage;
using DemoApp.Platform.Draining;
using DemoApp.Redis;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Platform.Settings;

public sealed class OptionsBindingTests
{
    [Theory]
    [InlineData("Shop:Queue", "many", "a whole number from 1 to 100000")]
    [InlineData("Shop:Batches", "65", "a whole number from 1 to 64")]
    [InlineData("Shop:Orders", "99999999999", "a whole number from 1 to 4096")]
    [InlineData("Audience:Refresh", "-1", "a whole number of seconds from 0 (never) to 3600")]
    [InlineData("Audience:LostAfter", "00:00:00", "a time up to one day, such as 00:02:00")]
    [InlineData("Testdb:Deadline", "5", "a time from 00:00:00.010 to 00:01:00, such as 00:00:01")]
    [InlineData("Operations:Lease", "00:00:01", "a time from 00:00:02 to 24 hours, such as 00:00:10")]
    [InlineData("Hosting:Drain", "soon", "a time from 00:00:00 to 00:05:00, such as 00:00:05")]
    [InlineData("Story:Hidden", "yes", "true or false")]
    [InlineData("Presenter:ClusterTokens", "1", "true or false")]
    [InlineData("Report:Keep", "1", "disk, configmap or none")]
    [InlineData("Report:Keep", "-1", "disk, configmap or none")]
    public void Setting_Invalid_IsNamedWithWhatIsAllowed(string key, string value, string allowed)
    {
        var error = Assert.Throws<OptionsValidationException>(() => Create<object>((key, value)));

        Assert.Equal($"{key} is '{value}'. Use {allowed}.", Assert.Single(error.Failures));
    }

    [Theory]
    [InlineData("")]
    [InlineData(" ")]
    [InlineData(null)]
    public void Setting_Blank_KeepsItsDefault(string? blank)
    {
        Assert.Equal(new(), Create<ShopOptions>(("Shop:Queue", blank)));
        Assert.Equal(new(), Create<OperationOptions>(("Operations:Lease", blank), ("Operations:RemoveNodes", blank)));
        Assert.Equal(KeepReports.Disk, Create<ReportOptions>(("Report:Keep", blank)).Keep);
        Assert.Null(Create<StageOptions>(("Stage:Address", blank)).Address);
        Assert.False(Create<PresenterOptions>(("Presenter:Passcode", blank)).IsOwn);
    }

    [Fact]
    public void Setting_AtItsLimitOrWithSpaces_IsTaken()
    {
        Assert.Equal(100_000, Create<ShopOptions>(("shop:queue", "100000")).Queue);
        Assert.Equal(TimeSpan.FromMilliseconds(10), Create<TestdbOptions>(("Testdb:Deadline", " 0:0:0.01 ")).Deadline);
        Assert.Equal(TimeSpan.FromDays(1), Create<AudienceOptions>(("Audience:LostAfter", "1")).LostAfter);
        Assert.True(Create<StoryOptions>(("Story:Hidden", " TRUE\n")).Hidden);
        Assert.Equal("from-a-file", Create<PresenterOptions>(("Presenter:Passcode", "from-a-file\n")).Passcode);
        Assert.Equal("http://demo.example:8080", Create<StageOptions>(("Stage:Address", " demo.example:8080")).Address);
    }

    [Fact]
    public void Issuer_WithItsRequiredSettings_HasDefaultsForTheRest()
    {
        var issuer = Create<IssuerOptions>(
            ("Presenter:Oidc:Authority", "https://id.example/realm"), ("Presenter:Oidc:ClientId", " demo "), ("Presenter:Oidc:Value", "a"));

        Assert.Equal(("demo", "id.example", "groups", "openid profile"), (issuer.ClientId, issuer.Name, issuer.Claim, issuer.Scope));
    }

    [Fact]
    public void Issuer_OverPlainHttpAndIncomplete_HasThreeErrors()
    {
        var error = Assert.Throws<OptionsValidationException>(() => Create<object>(("Presenter:Oidc:Authority", "http://id.example")));

        Assert.Equal(
            ["Presenter:Oidc:Authority", "Presenter:Oidc:ClientId", "Presenter:Oidc:Value"], error.Failures.Select(line => line.Split(' ')[0]));
    }

    private static T Create<T>(params (string Key, string? Value)[] settings) where T : class => TestOptions.Create<T>(
        (services, configuration) =>
        {
            Register(services, configuration);
            using var provider = services.BuildServiceProvider();
            provider.GetRequiredService<IStartupValidator>().Validate();
        },
        settings);

    private static void Register(IServiceCollection services, IConfiguration configuration)
    {
        services.AddShop(configuration).AddAudience(configuration).AddTestdb(configuration).AddOperations(configuration);
        services.AddTimeline(configuration, "real", Path.GetTempPath()).AddAuth(configuration);
        services.AddHiddenStory(configuration);
        services.AddStage(configuration);
        services.AddDrain(configuration);
    }
}
