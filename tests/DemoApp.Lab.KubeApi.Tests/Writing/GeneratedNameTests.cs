using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Types;
using DemoApp.Lab.KubeApi.Writing;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Writing;

public sealed class GeneratedNameTests
{
    private readonly List<string> tried = [];

    [Fact]
    public void Create_FirstNamesAreTaken_TriesOthersUntilOneIsFree()
    {
        var made = GeneratedName.Create(BuiltInTypes.ConfigMaps, Wanted("note-"), named => Store(named, free: 3), Ends());

        Assert.Equal("note-3", made.Name());
        Assert.Equal(["note-1", "note-2", "note-3"], tried);
    }

    [Fact]
    public void Create_EveryNameIsTaken_GivesUpAfterEightAsAGenuineServer()
    {
        var error = Assert.Throws<ApiError>(() => GeneratedName.Create(BuiltInTypes.ConfigMaps, Wanted("note-"), named => Store(named, free: 99), Ends()));

        Assert.Equal(8, tried.Count);
        Assert.Equal("configmaps \"note-8\" already exists, the server was not able to generate a unique name for the object", error.Message);
        Assert.Equal((409, "AlreadyExists", 1), (error.Code, error.Reason, error.RetryAfterSeconds));
        Assert.Equal("""{"name":"note-8","kind":"configmaps","retryAfterSeconds":1}""", error.ToStatus()["details"]!.ToJsonString());
    }

    [Fact]
    public void Create_AnotherMistake_IsNotTriedAgain()
    {
        Assert.Throws<ApiError>(() => GeneratedName.Create(
            BuiltInTypes.ConfigMaps, Wanted("note-"), named => throw ApiError.Conflict(BuiltInTypes.ConfigMaps, Seen(named)), Ends()));

        Assert.Single(tried);
    }

    [Fact]
    public void Of_LongBeginning_IsCutToTheLengthOfALabel() =>
        Assert.Equal(new string('x', 58) + "abcde", GeneratedName.Join(new string('x', 80), "abcde"));

    private static JsonObject Wanted(string beginning) => new() { ["metadata"] = new JsonObject { ["generateName"] = beginning } };

    private static Func<string> Ends()
    {
        var next = 0;
        return () => $"{++next}";
    }

    private string Seen(JsonObject named)
    {
        tried.Add(named.Name());
        return named.Name();
    }

    private JsonObject Store(JsonObject named, int free) =>
        Seen(named) == $"note-{free}" ? named : throw ApiError.AlreadyExists(BuiltInTypes.ConfigMaps, named.Name());
}
