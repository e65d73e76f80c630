using System.Text;
using DemoApp.Platform.Html;
using Microsoft.AspNetCore.Http;
using RazorSlices;
using Xunit;

namespace DemoApp.Tests.Platform.Html;

internal static class Templates
{
    /// <summary>Returns the body that a client would receive for the template.</summary>
    public static async Task<string> RenderAsync(RazorSlice page, string pathBase = "")
    {
        using var body = new MemoryStream();
        var context = new DefaultHttpContext { Request = { PathBase = pathBase }, Response = { Body = body } };
        await new HtmlResult(page).ExecuteAsync(context);
        Assert.Equal(context.Response.ContentLength, body.Length);
        return Encoding.UTF8.GetString(body.ToArray());
    }
}
