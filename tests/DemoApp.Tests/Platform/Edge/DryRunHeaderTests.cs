using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class DryRunHeaderTests
{
    [Theory]
    [InlineData("Dry-Run", true)]
    [InlineData("X-Dry-Run", true)]
    [InlineData("Validate-Only", true)]
    [InlineData("X-Validate-Only", true)]
    [InlineData("X-Validate", false)]
    [InlineData("X-Plan", false)]
    public void Header_AsksForADryRun_OnlyWithAnUnambiguousName(string name, bool asks)
    {
        var context = new DefaultHttpContext();
        context.Request.Headers[name] = "true";

        Assert.Equal(asks, DryRun.Find(context.Request) is not null);
    }
}
