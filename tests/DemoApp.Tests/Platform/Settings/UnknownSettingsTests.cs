using DemoApp.Composition;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Platform.Settings;

public sealed class UnknownSettingsTests
{
    [Theory]
    [InlineData("Testdb:Deadlin", "Did you mean Testdb:Deadline?")]
    [InlineData("Tesdb:Deadline", "Did you mean Testdb:Deadline?")]
    [InlineData("Tsdb:Deadline", "Did you mean Testdb:Deadline?")]
    [InlineData("Clusters:1:Kubeconfg", "Did you mean Clusters:0:Kubeconfig?")]
    [InlineData("Presenter:Oidc:ClientID2", "Did you mean Presenter:Oidc:ClientId?")]
    [InlineData("Lab:Weather", "See demoapp help settings.")]
    public void Find_SettingThatNothingReads_NamesItAndTheNearest(string name, string hint) =>
        Assert.Equal($"{name} is not a setting. {hint}", Assert.Single(Find(name)));

    [Theory]
    [InlineData("testdb:deadline")]
    [InlineData("Clusters:7:ShopUrl")]
    [InlineData("ForwardedHeaders:KnownNetworks:0")]
    [InlineData("Kestrel:Endpoints:Http:Url")]
    [InlineData("Logging:LogLevel:Default")]
    [InlineData("npm:config")]
    public void Find_KnownOrSomebodyElses_SaysNothing(string name) => Assert.Empty(Find(name));

    /// <summary>What was typed was meant for this program, whatever section it names.</summary>
    [Theory]
    [InlineData("Urlz", "Urlz is not a setting. Did you mean Urls?")]
    [InlineData("prot", "prot is not a setting. Did you mean --port?")]
    [InlineData("contxt", "contxt is not a setting. Did you mean --context?")]
    [InlineData("Weather:Today", "Weather:Today is not a setting. See demoapp help settings.")]
    [InlineData("Environment", null)]
    [InlineData("Logging:LogLevel:Default", null)]
    [InlineData("urls", null)]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT", null)]
    public void Find_Typed_NamesWhatNothingReads(string name, string? sentence) =>
        Assert.Equal(sentence, SettingCatalog.FindUnknown(new ConfigurationBuilder().AddCommandLine([$"--{name}=1"]).Build()).SingleOrDefault());

    private static IEnumerable<string> Find(string name) =>
        SettingCatalog.FindUnknown(new ConfigurationBuilder().AddInMemoryCollection([new(name, "1")]).Build());
}
