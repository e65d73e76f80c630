using System.Text;
using DemoApp.Cli.Teams;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class BoardCommandTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-board-").FullName;

    private string List => Path.Combine(folder, "teams.json");

    [Fact]
    public async Task List_ThatManifestsWrote_StartsTheBoard()
    {
        await CommandRun.RunAsync(
            "manifests", folder, "--teams", "2", "--image", "demoapp:v1", "--gateway", "a/b", "--domain", "lab.example");

        var run = await CommandRun.RunAsync("board", folder, "--port", "8099");

        List<string> errors = [];
        Assert.Equal(
            ["team-1 https://team-1.lab.example/", "team-2 https://team-2.lab.example/"],
            TeamList.Read(run.TeamsFile!, errors).Select(team => $"{team.Name} {team.GetRoot()}"));
        Assert.Empty(errors);
        Assert.Equal(["--Urls=http://localhost:8099"], run.Start!.Settings);
    }

    [Theory]
    [InlineData("teams.json")]
    [InlineData("monday.json")]
    public async Task List_ThatIsNamedInPlaceOfItsFolder_IsTheOneThatIsRead(string name)
    {
        var file = Path.Combine(folder, name);

        Assert.Equal(file, (await CommandRun.RunAsync("board", file)).TeamsFile);
    }

    [Fact]
    public void List_WithCommentsAndTrailingCommas_IsReadAsWithout()
    {
        File.WriteAllText(List, """
            // Monday
            [
              {"name": "a", // by the window
               "address": /* for now */ "https://a.example/", "passcode": "no//comment",},
              /* {"name": "b"}, */
            ] // That is all.
            """);

        List<string> errors = [];
        var teams = TeamList.Read(List, errors);

        Assert.Empty(errors);
        Assert.Equal(["a https://a.example/ no//comment"], teams.Select(team => $"{team.Name} {team.Address} {team.Passcode}"));
    }

    [Theory]
    [InlineData("utf-8", "Jürgen")]
    [InlineData("utf-16", "Jürgen")]
    [InlineData("latin1", "teams.json is not Unicode. Save it as UTF-8.")]
    public void List_WithAnUmlaut_HasTheNameOrIsRefused(string encoding, string expected)
    {
        File.WriteAllText(List, """[{"name": "Jürgen", "address": "https://a.example/"}]""", Encoding.GetEncoding(encoding));

        List<string> errors = [];
        var teams = TeamList.Read(List, errors);

        Assert.EndsWith(expected, Assert.Single(teams.Select(team => team.Name).Concat(errors)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://lab.example", "https://lab.example/")]
    [InlineData(" https://lab.example/admin/ ", "https://lab.example/")]
    [InlineData("https://lab.example/admin/sign-in", "https://lab.example/")]
    [InlineData("http://localhost:8081/drill", "http://localhost:8081/")]
    [InlineData("https://lab.example/team-1/report/20270105-120000", "https://lab.example/team-1/")]
    [InlineData("https://lab.example/stage/admin", "https://lab.example/stage/")]
    [InlineData("https://lab.example/firedrill", "https://lab.example/firedrill/")]
    [InlineData("http://drill/", "http://drill/")]
    public void Address_OfOneOfTheLabsPages_LeadsToTheLab(string address, string root) =>
        Assert.Equal(root, new TeamEntry { Address = address }.GetRoot()!.AbsoluteUri);

    [Theory]
    [InlineData(null, " does not exist.")]
    [InlineData("[]", " has no list of teams.")]
    [InlineData("""{"name": "a"}""", " has no list of teams.")]
    [InlineData("[\n{\"passcode\": secret}]", " is not valid JSON in line 2.")]
    [InlineData("""[{"name": "a"}, null]""", ", entry 2: write only name, address and passcode")]
    [InlineData("""[{"name": "a", "adress": "secret"}]""", ", entry 1: write only name, address and passcode")]
    [InlineData("""[{"name": "a", "passcode": 12345678}]""", ", entry 1: write only name, address and passcode")]
    [InlineData("""[{"passcode": "secret"}]""", ", entry 1: write a name of 1 to 63 characters")]
    [InlineData("""[{"name": "a\nb"}]""", ", entry 1: write a name of 1 to 63 characters")]
    [InlineData("""[{"name": "a"}, {"name": "a"}]""", ", entry 2 (a): an earlier entry has this name too.")]
    [InlineData("""[{"name": "Red team"}]""", ", entry 1 (Red team): without an address")]
    [InlineData("""[{"name": "a", "passcode": "secret\nx"}]""", ", entry 1 (a): the passcode has a control character.")]
    [InlineData("""[{"name": "a", "address": "lab.example:8080"}]""", ", entry 1 (a): write an address such as")]
    [InlineData("""[{"name": "a", "address": "https://me:secret@lab.example/"}]""", ", entry 1 (a): write an address such as")]
    [InlineData("""[{"name": "a", "address": "https://lab.example/?token=secret"}]""", ", entry 1 (a): write an address such as")]
    public void List_ThatIsWrong_NamesTheEntry_AndRepeatsNoSecret(string? content, string error)
    {
        if (content is not null)
        {
            File.WriteAllText(List, content);
        }

        List<string> errors = [];
        TeamList.Read(List, errors);

        Assert.StartsWith(List + error, Assert.Single(errors), StringComparison.Ordinal);
        Assert.DoesNotContain("secret", errors[0], StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);
}
