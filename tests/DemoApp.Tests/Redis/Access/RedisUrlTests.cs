using DemoApp.Common;
using DemoApp.Redis.Connections;
using Xunit;

namespace DemoApp.Tests.Redis.Access;

public sealed class RedisUrlTests
{
    [Theory]
    [InlineData("host", "redis://host:6379")]
    [InlineData("key=@host", "redis://:key%3D@host:6379")]
    [InlineData("valkey://host:1/2", "redis://host:1/2")]
    [InlineData("valkeys://:p?a=b@host", "rediss://:p%3Fa%3Db@host:6379")]
    [InlineData("redis://host/0?protocol=3&db=4&ssl=True&username=u&password=a%26b", "rediss://u:a%26b@host:6379/4?protocol=3")]
    public void EachPart_IsHonoured(string text, string expected)
    {
        var url = RedisUrl.Parse(text, out _)!;
        var options = new RedisAddress(expected).ToOptions();

        Assert.Equal(expected, url.ToProxyUrl(url.Host, url.Port, url.UsesTls));
        Assert.Equal((url.UsesTls, url.Password, url.Database), (options.Ssl, options.Password, options.DefaultDatabase ?? 0));
    }

    [Theory]
    [InlineData("rediss://:secret@host?ssl_cert_reqs=none", "ssl_cert_reqs")]
    [InlineData("rediss://:secret@host?ssl=false", "parameter ssl")]
    [InlineData("redis://host?token=secret", "token")]
    [InlineData("redis+sentinel://:secret@host", "redis+sentinel")]
    [InlineData("redis://:secret@host:70000", "port 70000")]
    [InlineData("redis-cli -u redis://:secret@host", "only the URL")]
    [InlineData("redis-cli -h host -a very@secret", "only the URL")]
    [InlineData("REDIS_URL=rediss://:secret@host:6380", "only the URL")]
    [InlineData("export URL=\"valkey://:secret@host\"", "only the URL")]
    public void OtherPart_IsRefusedByName(string text, string part)
    {
        Assert.Null(RedisUrl.Parse(text, out var refusal));
        Assert.Contains(part, refusal, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", refusal, StringComparison.Ordinal);
    }
}
