using System.Diagnostics;
using System.Net;
using System.Text;
using DemoApp.Common;
using DemoApp.Tester.Addresses;
using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class CommandEnvironmentTests : CommandFolder
{
    private const string Redis = "ConnectionStrings__redis";

    private const string Profiles = """
        {
          // The first one that dotnet run can start is the default.
          "profiles": {
            "IIS Express": { "commandName": "IISExpress", "environmentVariables": { "REDIS_URL": "redis://mine" } },
            "web": { "commandName": "Project", "environmentVariables": { "ASPNETCORE_ENVIRONMENT": "Development" } },
            "staging": { "commandName": "Project", "commandLineArgs": "--environment Staging" },
            "own": { "commandName": "Project", "environmentVariables": { "ConnectionStrings__Redis": "localhost:6379,password=s3cret" } },
            "port": { "commandName": "Project", "environmentVariables": { "REDIS_PORT": "6379" } },
            "args": { "commandName": "Project", "commandLineArgs": "--ConnectionStrings:Redis \"mine:6379,password=s3cret\"" },
          },
        }
        """;

    [Fact]
    public void Command_WithoutOwnSettings_GetsThePlainAddresses() => Assert.Equal(
        [
            "REDIS_URL=redis://127.0.0.1:7001", "REDIS_HOST=127.0.0.1", "REDIS_PORT=7001",
            "REDIS_URLS=redis://127.0.0.1:7001,redis://127.0.0.1:7002", "ConnectionStrings__redis=127.0.0.1:7001",
        ],
        Describe());

    [Theory]
    [InlineData("a:1,b:2, keepAlive = 4 ,ABORTCONNECT=false", ",keepAlive=4,ABORTCONNECT=false", "keeps keepAlive, ABORTCONNECT")]
    [InlineData("a,password=s3cret,keepAlive=1,ssl=true", ",keepAlive=1", "keeps keepAlive, and drops password, ssl")]
    [InlineData("a,asyncTimeout=400;password=s3cret", "", "drops asyncTimeout")]
    [InlineData("a,tunnel=http:proxy:80,defaultDatabase=3,$INFO=", "", "drops tunnel, defaultDatabase, $INFO")]
    [InlineData("a:6380,s3cret/Zm9v=", "", "drops an option without a valid name")]
    public void ConnectionString_InAppsettings_KeepsOnlyListedOptions(string own, string kept, string note)
    {
        WriteSettings("appsettings.json", own);

        Assert.Equal($"localhost:7001{kept}", Create().GetValues()[Redis]);
        Assert.Equal([$"{Redis}=localhost:7001{kept}", $"  From appsettings.json, the test {note}."], Describe()[4..]);
    }

    [Theory]
    [InlineData("redis://mine/0?socket_timeout=1&max_retries=2", "?socket_timeout=1&max_retries=2", "keeps socket_timeout, max_retries")]
    [InlineData("rediss://ada:s3?a=b/c@ret@mine/2?timeout=1s", "?timeout=1s", "keeps timeout, and drops ssl, user, password, database")]
    [InlineData("redis://mine?host=other&password=a@b&socketTimeout=9", "?socketTimeout=9", "keeps socketTimeout, and drops password")]
    [InlineData("redis://mine?host=other&port=1&family=6", "", "drops host, port, family")]
    public void Url_ThatIsInherited_KeepsOnlyListedOptions(string own, string kept, string note)
    {
        Inherited["REDIS_URL"] = own;

        Assert.Equal($"redis://127.0.0.1:7001{kept}", Create().GetValues()["REDIS_URL"]);
        Assert.Equal([$"REDIS_URL=redis://127.0.0.1:7001{kept}", $"  From your REDIS_URL, the test {note}."], Describe()[..2]);
    }

    [Fact]
    public void Url_WithOptionsThatIoredisIgnores_HasThemStill_ButIsNotSaidToKeepThem()
    {
        Inherited["REDIS_URL"] = "redis://mine?commandTimeout=1000&socketTimeout=9&enableOfflineQueue=false";

        Assert.Equal(
            [
                "REDIS_URL=redis://127.0.0.1:7001?commandTimeout=1000&socketTimeout=9&enableOfflineQueue=false",
                "  From your REDIS_URL, the test keeps socketTimeout.",
                "  In a URL, ioredis ignores commandTimeout=1000, enableOfflineQueue=false. Move that to the options in your code.",
            ],
            Describe()[..3]);
    }

    [Theory]
    [InlineData("cache.example.com:6379", "127.0.0.1", "localhost")]
    [InlineData("localhost", "0.0.0.0", "localhost")]
    [InlineData("192.0.2.7:6379", "127.0.0.1", "127.0.0.1")]
    [InlineData("[::1]:6379", "127.0.0.1", "127.0.0.1")]
    [InlineData("tcp://cache", "127.0.0.1", "127.0.0.1")]
    [InlineData("cache.example.com:6379", "192.0.2.1", "127.0.0.1")]
    public void HostName_InAConnectionString_IsReplacedByAName_IfTheTestIsAtLocalhost(string own, string listen, string host)
    {
        WriteSettings("appsettings.json", own);
        Options = Options with { Listen = IPAddress.Parse(listen) };

        Assert.Equal(($"{host}:7001", "127.0.0.1"), (Create().GetValues()[Redis], Create().GetValues()["REDIS_HOST"]));
    }

    [Fact]
    public void Urls_ThatAreInherited_GiveEachClusterTheOptionsOfTheFirst()
    {
        Inherited["REDIS_URLS"] = "redis://a?socket_timeout=1,redis://:s3cret@b?socket_timeout=2";

        Assert.Equal("redis://127.0.0.1:7001?socket_timeout=1,redis://127.0.0.1:7002?socket_timeout=1", Create().GetValues()["REDIS_URLS"]);
    }

    [Theory]
    [InlineData("ConnectionStrings__Redis")]
    [InlineData("CONNECTIONSTRINGS:REDIS")]
    [InlineData("CUSTOMCONNSTR_redis")]
    [InlineData("REDISCACHECONNSTR_Redis")]
    [InlineData("ASPNETCORE_ConnectionStrings__redis")]
    [InlineData("DOTNET_ConnectionStrings:Redis")]
    public void Variable_UnderAnotherSpelling_GetsTheTestsAddressToo(string name)
    {
        Inherited[name] = "mine:6379,syncTimeout=300";

        var values = Create().GetValues();

        Assert.Equal(("localhost:7001,syncTimeout=300", "localhost:7001,syncTimeout=300"), (values[name], values[Redis]));
    }

    [Theory]
    [InlineData("dotnet Shop.dll", "", 1)]
    [InlineData("dotnet Shop.dll --environment Staging", "", 2)]
    [InlineData("env ASPNETCORE_ENVIRONMENT=Staging ./Shop", "", 2)]
    [InlineData("./Shop", "ASPNETCORE_ENVIRONMENT=Staging", 2)]
    [InlineData("env ASPNETCORE_ENVIRONMENT=Staging ./Shop", "DOTNET_ENVIRONMENT=Other", 1)]
    [InlineData("./Shop", "ASPNETCORE_ConnectionStrings__redis=a,keepAlive=9", 1)]
    [InlineData("./Shop --environment=Staging", "ConnectionStrings__Redis=a,keepAlive=9", 9)]
    [InlineData("dotnet run --project Shop", "ASPNETCORE_ENVIRONMENT=Staging", 4)]
    [InlineData("dotnet watch --project=Shop/Shop.csproj", "", 4)]
    [InlineData("dotnet run --project Shop --no-launch-profile", "", 3)]
    [InlineData("dotnet run --project Shop -lp STAGING", "", 5)]
    [InlineData("dotnet run --project Shop --environment ASPNETCORE_ENVIRONMENT=Staging", "", 5)]
    [InlineData("dotnet run --project Shop -- --environment Staging", "", 5)]
    [InlineData("sh -c 'cd \"Shop\" && exec dotnet run'", "", 4)]
    [InlineData("dotnet Script/cart.cs", "", 6)]
    public void Options_InSeveralPlaces_ComeFromTheOneThatDotNetPrefers(string command, string variable, int keepAlive)
    {
        string[] files =
        [
            "appsettings.json", "appsettings.Staging.json", "Shop/appsettings.json", "Shop/appsettings.Development.json",
            "Shop/appsettings.Staging.json", "Script/cart.settings.Night.json",
        ];
        foreach (var (index, file) in files.Index())
        {
            WriteSettings(file, $"mine,keepAlive={index + 1}");
        }
        Write("Shop/Shop.csproj", "<Project />");
        Write("Shop/Properties/launchSettings.json", Profiles);
        Write("Script/cart.run.json", """
            { "profiles": { "cart": { "commandName": "Project", "environmentVariables": { "DOTNET_ENVIRONMENT": "Night" } } } }
            """);
        if (variable.Split('=', 2) is [var name, var value])
        {
            Inherited[name] = value;
        }

        Assert.Equal($"localhost:7001,keepAlive={keepAlive}", Create(command).GetValues()[Redis]);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void Appsettings_WithByteOrderMarkCommentsAndCrLf_AreRead(string encoding)
    {
        const string text = "// Shop\r\n{ /* local */ \"connectionstrings:REDIS\": \"mine,asyncTimeout=400\",\r\n}\r\n";
        File.WriteAllText(Path.Combine(Folder, "appsettings.json"), text, Encoding.GetEncoding(encoding));

        Assert.Equal("localhost:7001,asyncTimeout=400", Create().GetValues()[Redis]);
    }

    [Theory]
    [InlineData("appsettings.json", "{\n\"Password\": ts3cret }", "line 2 is no valid JSON")]
    [InlineData("appsettings.json", """{"s3cret": 1, "S3CRET": 2}""", "it is no JSON object, or has a key twice")]
    [InlineData("Properties/launchSettings.json", "", "line 1 is no valid JSON")]
    public void File_ThatIsInvalid_IsNamedWithoutItsText(string file, string text, string reason)
    {
        Write(file, text);

        Assert.Equal(
            $"Cannot read {file}: {reason}. Correct the file, because the test looks for the settings of Redis in it.",
            Refuse("dotnet run"));
    }

    [Theory]
    [InlineData("dotnet run -lp own", "The profile 'own' in Properties/launchSettings.json sets ConnectionStrings__Redis", "Move that")]
    [InlineData("dotnet run -lp port", "The profile 'port' in Properties/launchSettings.json sets REDIS_PORT", "Move that")]
    [InlineData("dotnet run -lp args", "The profile 'args' in Properties/launchSettings.json sets --ConnectionStrings:Redis", "Move that")]
    [InlineData("dotnet run -e=ConnectionStrings__redis=a,password=s3cret", "The command sets ConnectionStrings__redis", "Leave that out")]
    [InlineData("dotnet run -- /connectionstrings:redis mine", "The command sets /connectionstrings:redis", "Leave that out")]
    [InlineData("./Shop --ConnectionStrings:Redis=a,password=$s3cret", "The command sets --ConnectionStrings:Redis", "Leave that out")]
    [InlineData("sh -c 'REDIS_URL=redis://:s3cret@localhost npm start'", "The command sets REDIS_URL", "Leave that out")]
    [InlineData("env REDIS_SENTINELS=mine:26379 npm start", "The command sets REDIS_SENTINELS", "Leave that out")]
    public void Setting_ThatWouldReplaceTheAddress_IsRefusedWithoutItsValue(string command, string cause, string remedy)
    {
        Write("Properties/launchSettings.json", Profiles);

        var message = Refuse(command);

        Assert.StartsWith($"{cause}, which would replace the address of the test's Redis.\n{remedy}", message, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("dotnet run -lp own")]
    [InlineData("dotnet run -lp port")]
    [InlineData("docker run -e REDIS_URL=redis://host.docker.internal:6379/0 shop")]
    [InlineData("sh -c 'REDIS_URL=redis://localhost:$REDIS_PORT npm start'")]
    public void Setting_ThatLeadsToTheTestsPort_GoesAhead_AndIsNamed(string command)
    {
        Write("Properties/launchSettings.json", Profiles);
        Options = Options with { Port = 6379 };

        Assert.Single(Describe(command), line => line.EndsWith(" sets its own value, which wins.", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("0.0.0.0")]
    public void Setting_WithTheTestsPortOnAnotherHost_IsRefused(string listen)
    {
        Options = Options with { Port = 6379, Listen = IPAddress.Parse(listen) };

        Assert.StartsWith("The command sets REDIS_URL,", Refuse("env REDIS_URL=redis://mine:6379 app"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{address},asyncTimeout=400", "127.0.0.1:7001,asyncTimeout=400", "CACHE=127.0.0.1:7001,asyncTimeout=400")]
    [InlineData("{url}?timeout=1&key=a,b", "redis://127.0.0.1:7001?timeout=1&key=a,b", "CACHE=redis://127.0.0.1:7001?timeout=1&key=***")]
    [InlineData("{host}:{port},password=a b&c", "127.0.0.1:7001,password=a b&c", "CACHE=127.0.0.1:7001,password=***")]
    [InlineData("""{"port":{port},"password":"a"}""", """{"port":7001,"password":"a"}""", """CACHE={"port":7001,"password":"***"}""")]
    [InlineData("s3cret {other}", "s3cret {other}", "CACHE is set by --env")]
    public void Env_IsFilledIn_AndShownWithoutSecrets(string template, string value, string shown)
    {
        Options = Options with { Variables = [new("CACHE", template)] };

        Assert.Equal((value, shown), (Create().GetValues()["CACHE"], Describe()[^1]));
    }

    [Theory]
    [InlineData("{address}", ",syncTimeout=1,keepAlive=2", "keeps syncTimeout, keepAlive")]
    [InlineData("{address},syncTimeout=3", ",syncTimeout=3", "drops keepAlive")]
    public void Env_ForAnOwnConnectionString_KeepsItsOptionsUnlessItHasSome(string template, string kept, string note)
    {
        WriteSettings("appsettings.json", "mine,syncTimeout=1,keepAlive=2");
        Options = Options with { Variables = [new("ConnectionStrings__Redis", template)] };

        Assert.Equal($"localhost:7001{kept}", Create().GetValues()[Redis]);
        Assert.Equal([$"ConnectionStrings__Redis=localhost:7001{kept}", $"  From appsettings.json, the test {note}."], Describe()[4..]);
    }

    [Fact]
    public void Env_WithoutAPlaceholder_SetsOnlyItsOwnName_AndChoosesTheAppsettings()
    {
        WriteSettings("appsettings.Staging.json", "mine,keepAlive=2");
        Inherited["ENVIRONMENT"] = "ci";
        Options = Options with { Variables = [new("DOTNET_ENVIRONMENT", "Staging")] };

        var values = Create().GetValues();

        Assert.Equal((false, "localhost:7001,keepAlive=2"), (values.ContainsKey("ENVIRONMENT"), values[Redis]));
    }

    [Fact]
    public void Env_WithAFixedAddress_IsRefused()
    {
        Options = Options with { Variables = [new("REDIS_URL", "redis://mine")] };

        Assert.StartsWith("--env sets REDIS_URL, which would replace", Refuse("app"), StringComparison.Ordinal);
    }

    [Fact]
    public void OwnServer_WithTls_GivesItsCredentialsAndProtocol_AndShowsNoPassword()
    {
        Inherited["REDIS_URL"] = "redis://mine?protocol=2&socket_timeout=1";
        Options = Options with
        {
            Redis = RedisUrl.Parse("redis://ada:s3%20cret@db/2?protocol=3", out _),
            UsesTls = true,
            Variables = [new("CACHE", "{url}?timeout=1")],
        };

        Assert.Equal("rediss://ada:s3%20cret@127.0.0.1:7001/2?protocol=3&socket_timeout=1", Create().GetValues()["REDIS_URL"]);
        Assert.Equal(
            [
                $"{Redis}=127.0.0.1:7001,user=ada,password=***,defaultDatabase=2,protocol=resp3,ssl=true,checkCertificateRevocation=false",
                "CACHE=rediss://***@127.0.0.1:7001/2?protocol=3&timeout=1",
            ],
            Describe()[^2..]);
    }

    [Fact]
    public void Sentinels_ThatAreInherited_AreReplacedOrRemoved()
    {
        Inherited["REDIS_SENTINELS"] = "mine:26379";
        WriteSettings("appsettings.json", "mine:26379,serviceName=own,asyncTimeout=400");
        Assert.Null(Create().GetValues()["REDIS_SENTINELS"]);

        Options = Options with { UsesSentinel = true };
        var values = Create().GetValues();

        Assert.Equal("127.0.0.1:7001,127.0.0.1:7002", values["REDIS_SENTINELS"]);
        Assert.Equal("127.0.0.1:7001,127.0.0.1:7002,serviceName=mymaster,asyncTimeout=400", values[Redis]);
    }

    [Theory]
    [InlineData("shop.redis.cache.windows.net:6380", ",abortConnect=false", "keeps abortConnect, and drops ssl")]
    [InlineData("shop.redis.cache.windows.net:6380,abortConnect=true", ",abortConnect=true", "keeps abortConnect, and drops ssl")]
    [InlineData("shop.redislabs.com:12000", ",abortConnect=false,protocol=resp3", "keeps abortConnect, protocol")]
    [InlineData("mine,defaults=amr", ",abortConnect=false,protocol=resp3", "keeps abortConnect, protocol, and drops defaults, ssl")]
    public void ConnectionString_OfAProvider_KeepsWhatTheLibrarySetsForIt(string own, string kept, string note)
    {
        WriteSettings("appsettings.json", own);

        Assert.Equal([$"{Redis}=localhost:7001{kept}", $"  From appsettings.json, the test {note}."], Describe()[4..]);
    }

    [Theory]
    [InlineData("dotnet run -p Shop -lp own")]
    [InlineData("dotnet run -p:Version=2 -p Trim=true -p=Shop/Shop.csproj -lp own")]
    public void Profile_OfAProjectAfterTheShortOption_IsChecked(string command)
    {
        Write("Shop/Shop.csproj", "<Project />");
        Write("Shop/Properties/launchSettings.json", Profiles);

        Assert.StartsWith("The profile 'own' in Shop/Properties/launchSettings.json sets", Refuse(command), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("%REDIS_HOST%:%REDIS_PORT%,asyncTimeout=400", true)]
    [InlineData("$(REDIS_HOST):$(REDIS_PORT)", true)]
    [InlineData("%MINE%:%REDIS_PORT%", false)]
    [InlineData("%REDIS_HOST%:6379", false)]
    public void Profile_WithVariables_GoesAheadIfTheyLeadToTheTest(string value, bool goesAhead)
    {
        Inherited["MINE"] = "cache.example.com";
        Write("Properties/launchSettings.json", $$"""
            { "profiles": { "web": { "commandName": "Project", "environmentVariables": { "{{Redis}}": "{{value}}" } } } }
            """);

        Assert.Equal(goesAhead, Record.Exception(() => Create("dotnet run")) is null);
    }

    [Theory]
    [InlineData("Shop.csproj", "<Project><PropertyGroup><UserSecretsId> own </UserSecretsId></PropertyGroup></Project>", "own")]
    [InlineData("Shop.csproj", "<Project><!-- <UserSecretsId>old</UserSecretsId> --></Project>", "shared")]
    [InlineData("cart.cs", "#:sdk Microsoft.NET.Sdk.Web\r\n#:property UserSecretsId=own\r\n", "own")]
    public void UserSecretsId_ComesFromTheProject_OrFromItsSharedProperties(string file, string text, string id)
    {
        Write("Directory.Build.props", "<Project><PropertyGroup><UserSecretsId>shared</UserSecretsId></PropertyGroup></Project>");

        Assert.Equal(id, UserSecrets.FindId(Write($"Shop/{file}", text)));
    }

    [Fact]
    [CiTier]
    public async Task UserSecretsId_OfASingleFile_IsTheSdks()
    {
        var file = Write("Cart.cs", "return;");

        var sdk = await Process.RunAndCaptureTextAsync(
            "dotnet", ["build", file, "-getProperty:UserSecretsId"], TestContext.Current.CancellationToken);

        Assert.Equal(sdk.StandardOutput.Trim(), UserSecrets.FindId(file));
    }

    private void WriteSettings(string file, string redis) => Write(file, $$"""{ "ConnectionStrings": { "Redis": "{{redis}}" } }""");
}
