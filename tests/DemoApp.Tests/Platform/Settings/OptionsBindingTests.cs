using DemoApp.Auth;
using DemoApp.Auth.Issuer;
using DemoApp.Features.Audience;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports;
using DemoApp.Features.Shop;
using DemoApp.Features.Stage;
using DemoApp.Platform.Draining;
using DemoApp.Platform.Settings;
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
    [InlineData("Shop:Orders", "4097", "a whole number from 1 to 4096")]
    [InlineData("Shop:Orders", "99999999999", "a whole number from 1 to 4096")]
    [InlineData("Audience:Refresh", "-1", "a whole number of seconds from 0 (never) to 3600")]
    [InlineData("Audience:LostAfter", "00:00:00", "a time with a unit, up to 24h, such as 2m")]
    [InlineData("Testdb:Deadline", "5", "a time with a unit, from 10ms to 1m, such as 1s")]
    [InlineData("Operations:Lease", "00:00:01", "a time with a unit, from 2s to 24h, such as 10s")]
    [InlineData("Hosting:Drain", "soon", "a time with a unit, from 0s to 5m, such as 5s")]
    [InlineData("Operations:Lease", "30", "a time with a unit, from 2s to 24h, such as 10s")]
    [InlineData("Operations:Lease", "1", "a time with a unit, from 2s to 24h, such as 10s")]
    [InlineData("Operations:Lease", "00:30", "a time with a unit, from 2s to 24h, such as 10s")]
    [InlineData("Operations:Lease", "1,5m", "a time with a unit, from 2s to 24h, such as 10s")]
    [InlineData("Operations:Lease", "-30s", "a time with a unit, from 2s to 24h, such as 10s")]
    [InlineData("Operations:Lease", "99999999999999999999d", "a time with a unit, from 2s to 24h, such as 10s")]
    [InlineData("Audience:Refresh", "500ms", "a whole number of seconds from 0 (never) to 3600")]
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
        Assert.Equal(TimeSpan.FromDays(1), Create<AudienceOptions>(("Audience:LostAfter", "24h")).LostAfter);
        Assert.Equal(TimeSpan.Zero, Create<DrainOptions>(("Hosting:Drain", "0")).Drain);
        Assert.True(Create<CauseOptions>(("Story:Hidden", " TRUE\n")).Hidden);
        Assert.Equal("from-a-file", Create<PresenterOptions>(("Presenter:Passcode", "from-a-file\n")).Passcode);
        Assert.Equal("http://demo.example:8080", Create<StageOptions>(("Stage:Address", " demo.example:8080")).Address);
    }

    [Theory]
    [InlineData("30s", 30)]
    [InlineData(" 5M ", 300)]
    [InlineData("1h30m", 5400)]
    [InlineData("2 min 5 seconds", 125)]
    [InlineData("1.5h", 5400)]
    [InlineData("2500ms", 2.5)]
    [InlineData("1d", 86400)]
    [InlineData("00:00:30", 30)]
    [InlineData("24:00:00", 86400)]
    [InlineData("1.00:00:00", 86400)]
    [InlineData("PT2M", 120)]
    public void Time_AsPeopleTypeIt_IsRead(string text, double seconds) =>
        Assert.Equal(seconds, Create<OperationOptions>(("Operations:Lease", text)).Lease.TotalSeconds);

    [Theory]
    [InlineData("5", 5)]
    [InlineData("5s", 5)]
    [InlineData("2m", 120)]
    public void Seconds_WithOrWithoutAUnit_AreRead(string text, int seconds) =>
        Assert.Equal(seconds, Create<AudienceOptions>(("Audience:Refresh", text)).Refresh);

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

    [Theory]
    [InlineData("1500ms")]
    [InlineData("999999h")]
    public void Seconds_ThatAreNoWholeNumberInRange_AreRefused(string text) =>
        Assert.Throws<OptionsValidationException>(() => Create<AudienceOptions>(("Audience:Refresh", text)));

    private static T Create<T>(params (string Key, string? Value)[] settings) where T : class => TestOptions.Create<T>(
        (services, configuration) =>
        {
            Register(services, configuration);
            using var provider = services.BuildServiceProvider();
            provider.GetRequiredService<IAsyncStartupValidator>().ValidateAsync().GetAwaiter().GetResult();
        },
        settings);

    private static void Register(IServiceCollection services, IConfiguration configuration)
    {
        services.AddShop(configuration).AddAudience(configuration).AddTestdb(configuration).AddOperations(configuration);
        services.AddTimeline(configuration, Path.GetTempPath()).AddAuth(configuration);
        services.AddStage(configuration);
        services.AddDrain(configuration);
    }
}
