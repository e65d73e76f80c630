using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Writing;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Writing;

public sealed class JsonPatchTests
{
    private const string Document = """{"map":{"a/b":"","n":null},"list":[{"k":1},"s"]}""";

    [Theory]
    [InlineData("""{"op":"add","path":"/list/-","value":[2]}""", """{"map":{"a/b":"","n":null},"list":[{"k":1},"s",[2]]}""")]
    [InlineData("""{"op":"replace","path":"/list/0/k","value":null}""", """{"map":{"a/b":"","n":null},"list":[{"k":null},"s"]}""")]
    [InlineData("""{"op":"remove","path":"/map/a~1b"}""", """{"map":{"n":null},"list":[{"k":1},"s"]}""")]
    [InlineData("""{"op":"move","from":"/list/0","path":"/list/-"}""", """{"map":{"a/b":"","n":null},"list":["s",{"k":1}]}""")]
    [InlineData("""{"op":"copy","from":"/list/1","path":"/map/n"}""", """{"map":{"a/b":"","n":"s"},"list":[{"k":1},"s"]}""")]
    [InlineData("""{"op":"replace","path":"","value":{"new":1}}""", """{"new":1}""")]
    [InlineData("""{"op":"test","path":"/map/a~1b","value":""}""", Document)]
    [InlineData("""{"op":"test","path":"/map/n","value":null}""", Document)]
    [InlineData("""{"op":"test","path":"/list/0","value":{"k":1}}""", Document)]
    public void Operation_ThatCanBeDone_GivesItsResult(string operation, string expected)
    {
        var patched = Apply(operation);

        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(expected), patched), patched.ToJsonString());
    }

    [Theory]
    [InlineData("""{"op":"remove","path":"/map/"}""")]
    [InlineData("""{"op":"remove","path":"/list/-"}""")]
    [InlineData("""{"op":"remove","path":""}""")]
    [InlineData("""{"op":"remove","path":"/Map"}""")]
    [InlineData("""{"op":"add","path":"map","value":1}""")]
    [InlineData("""{"op":"add","path":"/list/3","value":1}""")]
    [InlineData("""{"op":"add","path":"/list/1/Parent","value":1}""")]
    [InlineData("""{"op":"add","path":"/map/~2","value":1}""")]
    [InlineData("""{"op":"replace","path":"/map/missing","value":1}""")]
    [InlineData("""{"op":"move","from":"/map","path":"/map/inner"}""")]
    [InlineData("""{"op":"test","path":"/list/0/k","value":"1"}""")]
    public void Operation_ThatCannotBeDone_IsRefused(string operation) =>
        Assert.Equal(JsonPatch.Rejected().Message, Assert.Throws<ApiError>(() => Apply(operation)).Message);

    private static JsonObject Apply(string operation) =>
        JsonPatch.Apply(JsonText.Parse(Document)!.AsObject(), JsonText.Parse($"[{operation}]")!.AsArray());
}
