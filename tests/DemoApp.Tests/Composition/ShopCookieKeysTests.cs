using DemoApp.Auth.Keys;
using DemoApp.Composition;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Composition;

public sealed class ShopCookieKeysTests : IDisposable
{
    private const string OneServer = "--Clusters:0:Kubernetes=false --Clusters:0:Testdb=127.0.0.1:6000";
    private const string Clusters = "--Clusters:0:Name=a --Clusters:0:Testdb=127.0.0.1:6000";
    private const string SharedKey = "--DataProtection:Key=0123456789abcdef0123456789abcdef";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-cookie-key-");

    [Theory]
    [InlineData("")]
    [InlineData(OneServer)]
    [InlineData(Clusters)]
    public void Signature_AfterARestartWithANewPasscode_IsValid_ButNotOnAnotherMachine(string target)
    {
        var signature = Start("first", $"{target} --Presenter:Passcode=before").Sign("cart", "text");

        Assert.True(Start("first", $"{target} --Presenter:Passcode=after").Verify("cart", "text", signature));
        Assert.False(Start("first", target).Verify("another cart", "text", signature));
        Assert.False(Start("second", target).Verify("cart", "text", signature));
    }

    [Theory]
    [InlineData(OneServer, OneServer)]
    [InlineData(Clusters, Clusters)]
    [InlineData("", Clusters)]
    public void Cookie_OfAReplicaWithTheSameKey_IsValid(string target, string replicaTarget)
    {
        var (first, second) = (Start("first", $"{target} {SharedKey}"), Start("second", $"{replicaTarget} {SharedKey}"));

        Assert.True(second.Verify("cart", "text", first.Sign("cart", "text")));
        Assert.False(second.IsOtherDemo(first.Scope) || first.IsOtherDemo(second.Scope));
    }

    [Theory]
    [InlineData("", "first", "", false)]
    [InlineData("", "first", "--Lab:Reset=true", true)]
    [InlineData(SharedKey, "first", SharedKey + " --Lab:Reset=true", true)]
    [InlineData("", "second", "", true)]
    [InlineData(OneServer, "first", OneServer, false)]
    [InlineData(OneServer, "first", OneServer + "1", true)]
    public void Cookie_IsOfAnotherDemo_IfItsDatabasesAreOthers(string before, string data, string after, bool isOther)
    {
        var scope = Start("first", before).Scope;

        Assert.Equal(isOther, Start(data, after).IsOtherDemo(scope));
    }

    [Fact]
    public void File_ThatIsEmpty_IsNoKey_AndIsLeftUnchanged()
    {
        var path = Path.Combine(folder.FullName, CookieSecretFile.Name);
        File.WriteAllText(path, "");

        Assert.NotEqual(
            CookieSecretFile.ReadOrCreate(path, NullLogger.Instance), CookieSecretFile.ReadOrCreate(path, NullLogger.Instance));
        Assert.Empty(File.ReadAllBytes(path));
    }

    public void Dispose() => folder.Delete(recursive: true);

    private CookieKey Start(string data, string arguments)
    {
        var path = Path.Combine(folder.FullName, data);
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Configuration.AddCommandLine(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        builder.Configuration["Lab:DataDirectory"] = path;
        var isReset = builder.Configuration.GetValue("Lab:Reset", false);
        builder.Services.AddSingleton(Target.Bind(builder.Configuration)).AddTestdb(builder.Configuration).AddCookieProtection();
        builder.Services.AddSingleton(
            new SessionFile(Path.Combine(path, SessionFile.Name), isReset, TimeProvider.System, NullLogger.Instance));
        using var services = builder.Services.BuildServiceProvider();
        return ShopCookieKeys.Create(services);
    }
}
