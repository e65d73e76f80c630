using DemoApp.Features.Stage;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Features.Stage;

public sealed class StageOptionsTests
{
    [Theory]
    [InlineData(" https://example.com/talk?a=1&b=2#code\n", "https://example.com/talk?a=1&b=2#code")]
    [InlineData("HTTP://wiki:8090/Übung", "HTTP://wiki:8090/Übung")]
    [InlineData(" ", null)]
    public void Link_AWebAddressOrBlank_IsKeptAsTyped(string typed, string? link) => Assert.Equal(link, Bind(typed).Link);

    [Theory]
    [InlineData("example.com/talk")]
    [InlineData("/talk")]
    [InlineData("ftp://example.com/talk")]
    [InlineData("javascript:alert(1)")]
    [InlineData("https://")]
    [InlineData("https://example.com/my talk")]
    public void Link_NoWebAddress_IsRefused(string typed)
    {
        var error = Assert.Throws<OptionsValidationException>(() => Bind(typed));

        Assert.Equal(
            $"Stage:Link is '{typed}'. Use an http or https URL without spaces, such as https://example.com/redis-talk.",
            Assert.Single(error.Failures));
    }

    [Fact]
    public void Link_AtItsLimit_FitsAQrCode_AndALongerOneIsRefused()
    {
        var longest = "https://example.com/".PadRight(200, '語');

        var error = Assert.Throws<OptionsValidationException>(() => Bind($"{longest}x"));

        Assert.StartsWith("<svg", QrCode.Svg(Bind(longest).Link!), StringComparison.Ordinal);
        Assert.Equal(
            "Stage:Link has 201 characters. Use at most 200, so that the room can scan its QR code.", Assert.Single(error.Failures));
    }

    private static StageOptions Bind(string link)
    {
        var services = new ServiceCollection();
        services.AddStage(new ConfigurationBuilder().AddInMemoryCollection([new("Stage:Link", link)]).Build());
        using var provider = services.BuildServiceProvider();
        return provider.GetRequiredService<StageOptions>();
    }
}
