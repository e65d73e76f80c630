using DemoApp.Composition;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Platform.Settings;

public sealed class IgnoredVariablesTests
{
    [Theory]
    [InlineData("Testdb__Deadlin", " Did you mean Testdb__Deadline?")]
    [InlineData("Tsdb__Deadline", " Did you mean Testdb__Deadline?")]
    [InlineData("Clusters__1__Kubeconfg", " Did you mean Clusters__1__Kubeconfig?")]
    [InlineData("Lab__Weather", "")]
    public void Variable_ThatResemblesASetting_IsNamed(string name, string advice) => Assert.Equal(
        [$"The environment variable {name} is not a setting, and has no effect.{advice}"],
        IgnoredVariables.Describe(Set(name), SettingCatalog.All));

    [Theory]
    [InlineData("TESTDB__DEADLINE")]
    [InlineData("Logging__LogLevel__Default")]
    [InlineData("Store__Name")]
    [InlineData("Lab:_comment")]
    [InlineData("TESTDB_PORT")]
    [InlineData("URL")]
    public void Variable_ThatIsKnownOrAnotherProgramsOwn_IsNotNamed(string name) =>
        Assert.Empty(IgnoredVariables.Describe(Set(name), SettingCatalog.All));

    [Fact]
    public void Variable_OfAnotherProgramsClusters_NamesNoTarget() => Assert.True(Target.Bind(Set("Clusters__Region")).IsLab);

    [Theory]
    [InlineData(1, "Lab__DataDirectroy", "Lab__Reset")]
    [InlineData(0, "Lab__DataDirectroy")]
    [InlineData(0, "Lab__DataDirectory", "Lab__Reset", "Report__Title")]
    public void Reset_IsRefused_OnlyBesideAnUnknownVariableOfTheLab(int errors, params string[] names) =>
        Assert.Equal(errors, IgnoredVariables.FindResetErrors(Set(names), SettingCatalog.All).Count());

    private static IConfigurationRoot Set(params string[] names) => new ConfigurationBuilder()
        .AddInMemoryCollection(names.ToDictionary(name => name.Replace("__", ":", StringComparison.Ordinal), string? (_) => "true"))
        .Build();
}
