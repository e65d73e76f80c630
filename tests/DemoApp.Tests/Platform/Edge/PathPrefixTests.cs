using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class PathPrefixTests
{
    [Theory]
    [InlineData("/demo/refused")]
    [InlineData("/refused")]
    public async Task Page_WithThePrefixPassedOnOrStripped_PrefixesItsLinksButNotTheUsersText(string path)
    {
        await using var app = Build(" /demo/ ");
        app.Services.GetRequiredService<RoomNotice>().Text = "Open `/admin` or next=/stage/";
        app.UsePathPrefix();
        app.UseFailures();
        app.UseRouting();
        // Short-circuits like the shop, and must still pass the middleware that writes the fail page.
        app.MapGet("/refused", () => Results.StatusCode(StatusCodes.Status403Forbidden)).ShortCircuit();
        await app.StartAsync(TestContext.Current.CancellationToken);

        using var client = new HttpClient();
        using var response = await client.GetAsync(new Uri(app.Urls.First() + path), TestContext.Current.CancellationToken);
        var page = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);

        Assert.Contains("<title>403: not allowed</title>", page, StringComparison.Ordinal);
        Assert.Contains("href=\"/demo/admin\"", page, StringComparison.Ordinal);
        Assert.DoesNotMatch("(href|src)=\"/(?!demo/)", page);
        Assert.Contains("Open `/admin` or next=/stage/", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Setting_ThatIsNoPath_IsRefusedWithAnExample()
    {
        await using var app = Build("demo");
        Assert.Equal(
            "Hosting:PathBase is 'demo'. Use the path prefix under which a proxy serves DemoApp, such as /demo.",
            Assert.Throws<OptionsValidationException>(app.UsePathPrefix).Message);
    }

    private static WebApplication Build(string pathBase)
    {
        var builder = WebApplication.CreateEmptyBuilder(new() { Args = [$"--Hosting:PathBase={pathBase}"] });
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddRouting().AddFailures().AddPathPrefix();
        builder.Services.TryAddTarget(builder.Configuration);
        return builder.Build();
    }
}
