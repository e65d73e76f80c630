using DemoApp.Platform.Targets;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Redis;

public sealed class SiteSettingsTests
{
    private static readonly ClusterSettings Valid = new("Clusters:0") { Name = "a", Testdb = "db.example:6379" };

    [Theory]
    [InlineData(false, "db.example", "redis://db.example")]
    [InlineData(false, "db.example:7000", "db.example:7000")]
    [InlineData(false, "rediss://db.example", "rediss://db.example")]
    [InlineData(false, null, "")]
    [InlineData(true, "db.example", "db.example")]
    public void Address_IsReadAsAUrl_OnlyIfItIsTheBareHostOfARedisServer(bool kubernetes, string? testdb, string expected) =>
        Assert.Equal(expected, SiteSettings.AddressOf(Valid with { Kubernetes = kubernetes, Testdb = testdb }));

    [Theory]
    [InlineData("a", true)]
    [InlineData("site-1", true)]
    [InlineData("", false)]
    [InlineData("-a", false)]
    [InlineData("a-", false)]
    [InlineData("Site", false)]
    [InlineData("a_b", false)]
    public void Name_MustBeAKubernetesName(string name, bool isValid) => Assert.Equal(isValid, IsValid(Valid with { Name = name }));

    [Theory]
    [InlineData(63, true)]
    [InlineData(64, false)]
    public void Name_HasAtMost63Characters(int length, bool isValid) =>
        Assert.Equal(isValid, IsValid(Valid with { Name = new string('a', length) }));

    [Theory]
    [InlineData("http://shop.example", true)]
    [InlineData("https://shop.example", true)]
    [InlineData("ftp://shop.example", false)]
    [InlineData("shop", false)]
    public void ShopUrl_MustBeHttpOrHttps(string url, bool isValid) => Assert.Equal(isValid, IsValid(Valid with { ShopUrl = url }));

    private static bool IsValid(ClusterSettings entry) => !SiteSettings.FindErrors([SiteSettings.ToSite(entry)]).Any();
}
