using System.Text;
using DemoApp.Composition;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class RequestBodyTests
{
    [Theory]
    [InlineData("""{"a":"x","b":[1,"y"],"c":null,"d":true}""", "a=x b=1|y c= d=True", false)]
    [InlineData("\uFEFF{\"a\":1}", "a=1", false)]
    [InlineData("""{"a":1,"b":"\ud800","c":3}""", "a=1", true)]
    [InlineData("""{"a":1} x""", "", true)]
    [InlineData("[]", "", true)]
    [InlineData("", "", true)]
    public void Body_IsParsedIntoItsFields(string text, string fields, bool isMalformed)
    {
        var body = Parse(text);

        var seen = string.Join(' ', body.Fields.Select(field => $"{field.Name}={string.Join('|', field.Items)}"));
        Assert.Equal((fields, isMalformed), (seen, body.IsMalformed));
    }

    [Theory]
    [InlineData("""{"dryRun":null,"validate_only":1}""", "validate_only")]
    [InlineData("""{"dryRun":true,"note":"\ud800"}""", "dryRun")]
    [InlineData("""{"dryRun":false,"note":{"dryRun":true}}""", null)]
    public void DryRun_IsFoundAmongTheTopLevelFields(string text, string? name) => Assert.Equal(name, DryRun.Find(Parse(text)));

    [Theory]
    [InlineData("""{"Product":"mug","qantity":2,"x":1}""", "There is no field 'qantity'.")]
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
    [InlineData(
        "?timeLimit=2m", """{"kind":"break"}""",
        "'timeLimit' is not read from the query. Write \"timeLimit\":\"2m\" in the JSON body instead.")]
    [InlineData("?timeLimit=2m", """{"kind":"break","timeLimit":"120s"}""", null)]
    [InlineData("?cluster=a", """{"kind":"break","clusters":["a","b"]}""", null)]
    [InlineData("?timeLimit=2m", """{"kind":"reset"}""", null)]
    [InlineData("?kind=break", "{", null)]
    public void FieldInTheQuery_IsRefused_IfTheBodyDiffers(string query, string text, string? error) => Assert.Equal(
        error, DroppedFields.Describe(new QueryCollection(QueryHelpers.ParseQuery(query)), Parse(text), typeof(OperationRequest)));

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
