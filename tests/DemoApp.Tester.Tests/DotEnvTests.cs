using System.Diagnostics;
using System.Text;
using System.Text.Json;
using DemoApp.Tester.Addresses;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>Which <c>.env</c> files the test reads, and what it makes of them.</summary>
public sealed class DotEnvTests : CommandFolder
{
    private const string TestUrl = "redis://127.0.0.1:7001";

    /// <summary>Node.js and its package dotenv agree on these lines.</summary>
    private static readonly (string Line, string? Name, string? Value)[] Lines =
    [
        ("A=redis://mine", "A", "redis://mine"),
        ("export B=mine:6379", "B", "mine:6379"),
        ("exporter_url=a", "exporter_url", "a"),
        ("  C = mine  ", "C", "mine"),
        ("D=\"redis://:a#b@mine\" # the queue", "D", "redis://:a#b@mine"),
        ("E='$HOME \"x\"'", "E", "$HOME \"x\""),
        ("F=`it's`", "F", "it's"),
        ("G=mine:6379#local", "G", "mine:6379"),
        ("H=", "H", ""),
        ("I=mine,ssl=true # ü", "I", "mine,ssl=true"),
        ("J=${A}/1", "J", "${A}/1"),
        ("# K=redis://mine", null, null),
        ("", null, null),
        ("M=first", null, null),
        ("M=ü", "M", "ü"),
    ];

    private static Dictionary<string, string> Expected =>
        Lines.Where(line => line.Name is not null).ToDictionary(line => line.Name!, line => line.Value!);

    [Theory]
    [InlineData("\n", "us-ascii")]
    [InlineData("\r\n", "utf-8")]
    [InlineData("\r\n", "utf-16")]
    public void File_AsPeopleSaveIt_ReadsLikeACleanOne(string lineEnd, string byteOrderMark)
    {
        var (file, text) = (Path.Combine(Folder, ".env"), string.Join(lineEnd, Lines.Select(line => line.Line)));
        File.WriteAllText(file, text, byteOrderMark == "us-ascii" ? new UTF8Encoding(false) : Encoding.GetEncoding(byteOrderMark));

        Assert.Equal(Expected, DotEnvFile.Read(file).Variables);
    }

    [Fact]
    [CiTier]
    public async Task Lines_OfTheseTests_AreReadAsNodeReadsThem()
    {
        const string script = "JSON.stringify(util.parseEnv(process.argv[1]))";
        var text = string.Join('\n', Lines.Select(line => line.Line));

        var node = await Process.RunAndCaptureTextAsync(
            PathTools.Find("node"), ["-p", script, text], TestContext.Current.CancellationToken);

        Assert.Equal(Expected, JsonSerializer.Deserialize<Dictionary<string, string>>(node.StandardOutput));
    }

    [Theory]
    [InlineData("DIR=\"C:\\s3cret\\\"")]
    [InlineData("KEY=\"-----BEGIN s3cret\nczNjcmV0==\n-----END\"")]
    [InlineData("OPEN='s3cret")]
    [InlineData("  # OLD=\"redis://:s3cret@mine")]
    [InlineData("s3cret\n=s3cret\n[s3cret]\nnot a name=s3cret")]
    [InlineData("\0\u001b=\0s3cret")]
    public void Line_ThatIsOdd_HidesNoAddress_AndIsNotShown(string line)
    {
        Write(".env", $"{line}\nA=\"redis://mine\"\nB='redis://mine'\nC: redis://mine\nD=\"redis://a,\nredis://b\"\n");

        var others = Create().GetValues().Where(variable => !UsualVariables.Has(variable.Key));

        Assert.Equal([TestUrl, TestUrl, TestUrl, TestUrl], others.Select(variable => variable.Value));
        Assert.DoesNotContain("s3cret", string.Concat(Describe()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(".env", "npm start")]
    [InlineData(".env.local", "npm start")]
    [InlineData(".env.development", "npm start")]
    [InlineData("web/.env", "sh -c 'cd web && npm start'")]
    [InlineData("web/.env", "dotnet run --project web")]
    [InlineData("config/my settings", "node --env-file=missing '--env-file=config/my settings' app.js")]
    [InlineData("web/test.env", "sh -c 'cd web; node --env-file test.env app.js'")]
    [InlineData("test.env", "node --env-file-if-exists=test.env app.js")]
    public void Address_InAFileOfTheCommand_IsReplaced_AndNothingElseIsPassedOn(string file, string command)
    {
        Write(file, "API_KEY=s3cret\nBROKER_URL=redis://:s3cret@mine:7000?socketTimeout=9\nDATABASE_URL=postgres://:s3cret@db/shop\n");
        Write(".env.production", "OTHER=redis://mine");

        Assert.Equal(
            [$"BROKER_URL={TestUrl}?socketTimeout=9", $"  From {file}, the test keeps socketTimeout, and drops password."],
            Describe(command)[5..]);
        Assert.Equal(["BROKER_URL"], Create(command).GetValues().Keys.Where(name => !UsualVariables.Has(name)));
    }

    [Fact]
    public void Folder_ThatIsCalledDotEnv_IsNoFile()
    {
        Write(".env/pyvenv.cfg", "A=redis://mine");

        Assert.Equal(5, Describe().Length);
    }

    [Fact]
    public void Address_ThatAnotherFileHides_IsReplaced_UnlessAnExportedVariableHidesIt()
    {
        Write(".env", "A=redis://mine:7000\nB=redis://mine:7100\nC=redis://mine:7200");
        Write(".env.local", "A=memory\nC=redis://mine:7300");
        Inherited["B"] = "amqp://broker";

        var environment = Create();

        Assert.Equal(["A", "C"], environment.GetValues().Keys.Where(name => !UsualVariables.Has(name)).Order());
        Assert.Equal([7000, 7100, 7200, 7300], environment.ReplacedServers.Select(server => server.Port).Order());
    }

    [Theory]
    [InlineData("mine,keepAlive=1", 1)]
    [InlineData("", 3)]
    public void Options_ComeFromAppsettings_OrElseFromTheLastFile(string appsettings, int keepAlive)
    {
        Write("appsettings.json", $$"""{ "ConnectionStrings": { "redis": "{{appsettings}}" } }""");
        Write(".env", "ConnectionStrings__redis=mine,keepAlive=2");
        Write(".env.local", "ConnectionStrings__Redis=mine,keepAlive=3");

        Assert.Equal($"localhost:7001,keepAlive={keepAlive}", Create().GetValues()["ConnectionStrings__Redis"]);
    }

    [Fact]
    public void Sentinels_InAFile_AreSetEmpty_EvenIfTheyAreExportedToo()
    {
        Write(".env", "REDIS_SENTINELS=mine:7000");
        Inherited["REDIS_SENTINELS"] = "mine:26379";

        Assert.Equal("", Create().GetValues()["REDIS_SENTINELS"]);
        Assert.Equal("REDIS_SENTINELS is empty, because the test runs without --sentinel", Describe()[^1]);
    }

    [Fact]
    public void Address_ThatIsKept_IsAllowedFromEachFile_WithItsPassword()
    {
        Write(".env", "REDIS_HOST=a\nREDIS_PORT=7000\nREDIS_PASSWORD=s3cret\nREDIS_URL=redis://c");
        Write(".env.local", "REDIS_HOST=b");
        Options = Options with { Variables = [new("REDIS_HOST", null)] };

        Assert.Equal(["REDIS_URL", "REDIS_URLS", "ConnectionStrings__redis"], Create().GetValues().Keys);
        Assert.Equal(["a:7000", "b:7000"], Create().AllowedServers.Select(server => $"{server.Host}:{server.Port}").Order());
    }
}
