using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Writing;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Writing;

public sealed class JsonPatchTests
{
    private const string Document = """{"spec":{"map":{"a/b":"","n":null},"list":[{"k":1},"s"]}}""";

    /// <summary>The file has the answers of kube-apiserver 1.34.3, for a custom resource without a schema that has the same spec.</summary>
    [Fact]
    public void Patch_OfEachRecording_GivesWhatKubernetesGave()
    {
        var recordings = File.ReadAllLines(Path.Combine(Checkout.Root, "tests", "golden", "json-patch.jsonl"));

        Assert.NotEmpty(recordings);
        Assert.All(recordings.Select(line => JsonNode.Parse(line)!), recorded =>
        {
            var answer = Answer(recorded["patch"]!.ToJsonString());
            Assert.True(JsonNode.DeepEquals(recorded, answer), answer.ToJsonString());
        });
    }

    [Fact]
    public void Replace_OfTheWholeDocument_GivesTheNewOne() =>
        Assert.Equal("""{"new":1}""", Apply("""[{"op":"replace","path":"","value":{"new":1}}]""").ToJsonString());

    [Fact]
    public void Replace_OfTheWholeDocumentByANumber_IsRefused() =>
        Assert.Equal(422, Assert.Throws<ApiError>(() => Apply("""[{"op":"replace","path":"","value":7}]""")).Code);

    [Fact]
    public void Moves_ThatNestEverDeeper_AreRefused()
    {
        const string Wrap = """
            {"op":"add","path":"/new","value":{}},{"op":"move","from":"/spec","path":"/new/in"},{"op":"move","from":"/new","path":"/spec"}
            """;

        Assert.Equal(422, Assert.Throws<ApiError>(() => Apply($"[{string.Join(',', Enumerable.Repeat(Wrap, 600))}]")).Code);
    }

    private static JsonObject Answer(string patch)
    {
        try
        {
            return new() { ["patch"] = JsonNode.Parse(patch), ["status"] = 200, ["spec"] = Apply(patch)["spec"]?.DeepClone() };
        }
        catch (ApiError error)
        {
            return new() { ["patch"] = JsonNode.Parse(patch), ["status"] = error.Code };
        }
    }

    private static JsonObject Apply(string patch) =>
        JsonPatch.Apply(JsonText.Parse(Document)!.AsObject(), JsonText.Parse(patch)!.AsArray());
}
