using System.Text;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class RequestBodyTests
{
    [Theory]
    [InlineData("""{"a":"x","b":{"y":1},"a":null}""", "a b a", false)]
    [InlineData("\uFEFF{\"a\":1}", "a", false)]
    [InlineData("""{"a":1,"b":"\ud800","c":3}""", "a b c", false)]
    [InlineData("""{"a":1} x""", "", true)]
    [InlineData("[]", "", true)]
    [InlineData("", "", false)]
    public void Body_IsParsedIntoItsFields(string text, string fields, bool isMalformed)
    {
        var body = Parse(text);

        Assert.Equal((fields, isMalformed), (string.Join(' ', body.Fields), body.IsMalformed));
    }

    [Theory]
    [InlineData("""{"Product":"mug","qantity":2,"x":1}""", "There is no field 'qantity'. Use only product, quantity.")]
    [InlineData("""{"product":"mug","QUANTITY":2}""", null)]
    [InlineData("{", null)]
    public void UnknownField_IsNamed(string text, string? advice) =>
        Assert.Equal(advice, JsonErrors.DescribeUnknownField(Parse(text), typeof(Line)));

    [Theory]
    [InlineData("{kind:reset}", true)]
    [InlineData("""{"kind":reset}""", false)]
    [InlineData("{", false)]
    public void LostQuotes_AreNoticed(string text, bool isNoticed) =>
        Assert.Equal(isNoticed, JsonErrors.DescribeLostQuotes(Parse(text)) is not null);

    [Theory]
    [InlineData("POST", "/api/v1/operations/plan", 1)]
    [InlineData("POST", "/mcp", 0)]
    [InlineData("GET", "/", 0)]
    public async Task Middleware_ParsesTheBodyOfAChange_AndLeavesItForTheEndpoint(string method, string path, int fields)
    {
        var http = new DefaultHttpContext { Request = { Method = method, Path = path, ContentType = "application/json" } };
        http.Request.Body = new MemoryStream("""{"product":"mug"}"""u8.ToArray());
        Line? read = null;

        await new RequestBodyMiddleware(async passed => read = await passed.Request.ReadFromJsonAsync<Line>()).InvokeAsync(http);

        Assert.Equal((fields, "mug"), (RequestBody.From(http).Fields.Length, read?.Product));
    }

    private static RequestBody Parse(string text) => RequestBody.Parse(Encoding.UTF8.GetBytes(text));

    private sealed record Line(string Product, int? Quantity);
}
