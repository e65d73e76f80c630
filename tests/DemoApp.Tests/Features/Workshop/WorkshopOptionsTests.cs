using DemoApp.Platform.Targets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Features.Workshop;

public sealed class WorkshopOptionsTests
{
    [Theory]
    [InlineData("team-3")]
    [InlineData("Zoë & <the> \"Pods\"")]
    public void Team_WithAnyName_KeepsIt(string name) => Assert.Equal(name, Bind($"--Workshop:Team={name}").Team);

    [Theory]
    [InlineData("--Workshop:Team= ", "is no name")]
    [InlineData("--Workshop:Team=two\nlines", "is no name")]
    [InlineData("--Workshop:Team=0123456789012345678901234567890123456789012345678901234567890123", "is no name")]
    [InlineData("--Story:Hidden=true", "excludes Story:Hidden")]
    [InlineData("--Clusters:0:Context=east", "works only with the lab")]
    public void Team_WithAMistake_IsRefused(string setting, string error)
    {
        var failures = Assert.Throws<OptionsValidationException>(() => Bind("--Workshop:Team=team-3", setting)).Failures;

        Assert.Contains(error, Assert.Single(failures), StringComparison.Ordinal);
    }

    private static WorkshopOptions Bind(params string[] settings)
    {
        var services = new ServiceCollection();
        WorkshopOptions.AddTo(services, new ConfigurationBuilder().AddCommandLine(settings).Build());
        using var provider = services.BuildServiceProvider();
        return provider.GetRequiredService<WorkshopOptions>();
    }
}
