using System.Text.Json;
using DemoApp.Common;
using DemoApp.Tester.Addresses;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>Which settings get the test's address, which stop the test, and which stay. Settings are KEY=VALUE | KEY=VALUE.</summary>
public sealed class ReplacementTests : CommandFolder
{
    [Theory]
    [InlineData("Broker=rediss://:s3cret@mine/0?socket_timeout=1", "Broker=redis://127.0.0.1:7001?socket_timeout=1")]
    [InlineData("Broker=valkey://${HOST}", "Broker=redis://127.0.0.1:7001")]
    [InlineData("Brokers=redis://a,redis://b", "Brokers=redis://127.0.0.1:7001,redis://127.0.0.1:7002")]
    [InlineData("ConnectionStrings:orders=mine:7000,abortConnect=false", "ConnectionStrings__orders=localhost:7001,abortConnect=false")]
    [InlineData("Store=mine,password=s3;cret,newOption=1", "Store=localhost:7001")]
    [InlineData("Store=ssl=true,mine", "Store=localhost:7001")]
    [InlineData("Store=mine:6379", "Store=localhost:7001")]
    [InlineData("Store=mine,mine:6379", "Store=localhost:7001")]
    [InlineData("Store=[::1]:6380", "Store=127.0.0.1:7001")]
    [InlineData("Store=a:7000, b:26379", "Store=localhost:7001")]
    [InlineData("ConnectionStrings:SessionRedis=mine:7000", "ConnectionStrings__SessionRedis=localhost:7001")]
    [InlineData("Valkey:Primary=my_cache:7000", "Valkey__Primary=localhost:7001")]
    [InlineData("Cache:Redis=mine", "Cache__Redis=localhost:7001")]
    [InlineData("Redis:Configuration=127.0.0.1 | Redis:InstanceName=shop", "Redis__Configuration=127.0.0.1:7001")]
    [InlineData("Redis:Host=mine", "Redis__Host=localhost:7001")]
    [InlineData("REDISHOST=mine | REDISPORT=7000", "REDISHOST=127.0.0.1 | REDISPORT=7001")]
    [InlineData("Cache:HostName=mine | Cache:Port=6379", "Cache__HostName=127.0.0.1 | Cache__Port=7001")]
    [InlineData("Host=mine | Port=6379 | User=ada", "Host=127.0.0.1 | Port=7001")]
    [InlineData("Redis:EndPoints:0=a:7000 | Redis:Ssl=1", "Redis__EndPoints__0=localhost:7001 | Redis__Ssl=0")]
    [InlineData(
        "Redis:Host=mine | Redis:Port=7000 | Redis:UseTls=True | Redis:SslHost=mine | Redis:User=ada | Redis:Password=s3cret | Redis:Db=2",
        "Redis__Db=0 | Redis__Host=127.0.0.1 | Redis__Password= | Redis__Port=7001 | Redis__SslHost= | Redis__User= | Redis__UseTls=false")]
    [InlineData(
        "Redis:Hosts:0:Host=mine | Redis:Hosts:0:Port=7000 | Redis:Password=s3cret | Redis:Ssl=False",
        "Redis__Hosts__0__Host=127.0.0.1 | Redis__Hosts__0__Port=7001 | Redis__Password=")]
    [InlineData("Redis:Url=redis://mine | Redis:Password=s3cret", "Redis__Password= | Redis__Url=redis://127.0.0.1:7001")]
    [InlineData("BROKER_URI=redis://mine | BROKER_TLS=1 | USER=ada", "BROKER_TLS=0 | BROKER_URI=redis://127.0.0.1:7001")]
    [InlineData("Cache:Main=mine:6379 | Cache:User=ada | Cache:Database=shop", "Cache__Main=localhost:7001 | Cache__User=")]
    [InlineData("App:Redis=mine | App:RedisPassword=s3cret | App:Password=a", "App__Redis=localhost:7001 | App__RedisPassword=")]
    [InlineData("DB_QUEUE=redis://mine | DB_QUEUE_PASS=s3cret | DB_PASS=a", "DB_QUEUE=redis://127.0.0.1:7001 | DB_QUEUE_PASS=")]
    [InlineData("ConnectionStrings:a=mine:6379 | ConnectionStrings:Auth=Server=db", "ConnectionStrings__a=localhost:7001")]
    [InlineData("REDIS_PASSWORD=s3cret | REDIS_DB=2", "REDIS_PASSWORD=")]
    public void SureAddress_IsReplaced_AndNamed(string settings, string variables)
    {
        WriteSettings(settings);

        Assert.Equal(variables, GetOtherVariables());
        var lines = Describe();
        Assert.All(variables.Split(" | "), variable => Assert.Contains(lines, line => line.Split('=', ' ')[0] == variable.Split('=')[0]));
        Assert.DoesNotMatch("s3;?cret", string.Concat(lines));
    }

    [Theory]
    [InlineData("ConnectionStrings:orders=Server=db,1433;Database=shop;Password=a,b")]
    [InlineData("ConnectionStrings:Audit=Host=db;Port=6379;Username=ada")]
    [InlineData("ConnectionStrings:orders=Password=ab,cd,User=sa;Server=db")]
    [InlineData("ConnectionStrings:orders=postgres://ada:s3cret@db:5432/shop")]
    [InlineData("ConnectionStrings:orders=shop.db")]
    [InlineData("Redis:InstanceName=shop | Redis:ClientName=shop:2024 | Redis:KeyPrefix=shop:1 | Redis:List=orders:1")]
    [InlineData("Redis:Password=open:6379 | Redis:AccessKey=abc:12345")]
    [InlineData("Redis:Timeout=00:00:05 | Redis:Backup=12:30 | Redis:Expiry=1.02:00:00 | Redis:Wait=30s | Redis:Version=7.2")]
    [InlineData("Redis:Url= | REDIS_REST_URL=https://mine | Redis:UseSocket=false | REDIS_MAX_SOCKETS=9 | REDIS_URL=tcp://mine")]
    [InlineData("Redis:Image=redis:7 | Redis:SslHost=mine | Redis:Dashboard=http://mine:8001")]
    [InlineData("Cache:Provider=Redis | Features:Redis=true | Logging:LogLevel:Redis=Warning")]
    [InlineData("Redis:Serializer=Shop.Json, Shop, Version=1.0.0.0")]
    [InlineData("Smtp:Host=mail | Smtp:Port=25 | Kafka:BootstrapServers=a:9092,b:9092 | AllowedHosts=localhost")]
    [InlineData("RequiredIssuerHost=login | Redistribution:Server=files | ApprovalKeyServer=keys:8200 | Redis:Observer=audit")]
    public void OtherSetting_Stays(string settings)
    {
        WriteSettings(settings);

        Assert.Equal("", GetOtherVariables());
    }

    [Theory]
    [InlineData("ConnectionStrings:jobs=mine:7000", "ConnectionStrings__jobs", "may be an address of Redis")]
    [InlineData("Jobs:ConnectionString=a:7000,b:7000", "Jobs__ConnectionString", "may be an address of Redis")]
    [InlineData("Broker=redis+sentinel://mine/main", "Broker", "is a kind of Redis URL that the test has no address for")]
    [InlineData("ConnectionStrings:RedisJobs=tcp://:s3cret@mine", "ConnectionStrings__RedisJobs", "is named like an address of Redis")]
    [InlineData("ConnectionStrings:RedisJobs=mine", "ConnectionStrings__RedisJobs", "is named like an address of Redis")]
    [InlineData("Redis:Socket=/run/redis.sock", "Redis__Socket", "is named like an address of Redis")]
    [InlineData("JOBS_REDIS_URL=mine:6379/0", "JOBS_REDIS_URL", "is named like an address of Redis")]
    [InlineData("A=redis://mine/1 | B=redis://mine?db=2", "B", "uses database 2, and A uses database 1")]
    [InlineData("A=mine:6379,defaultDatabase=1 | B=mine:6379", "A", "uses database 1, and B uses database 0")]
    [InlineData("A=redis://mine | REDIS_URL=redis://mine/3", "A", "uses database 0, and REDIS_URL uses database 3")]
    [InlineData("A=redis://mine | B:Host=mine | B:Port=6379 | B:Database=4", "B__Host", "uses database 4, and A uses database 0")]
    [InlineData("A=redis://other | B=redis://tested", "A", "leads to another server than B", "--redis")]
    [InlineData("A=redis://mine:7000 | REDIS_URL=redis://mine", "A", "leads to another server than REDIS_URL", "--redis")]
    [InlineData("Redis:Host=mine | Redis:Port=6379", "Redis__Host", "has only a host and a port", "--sentinel")]
    public void DoubtfulAddress_StopsTheTest_AndBothRemediesWork(string settings, string name, string doubt, string option = "")
    {
        WriteSettings(settings);
        Options = Options with { UsesSentinel = option == "--sentinel", Redis = option == "--redis" ? new("tested", 6379) : null };

        var lines = Refuse().Split('\n');

        Assert.StartsWith($"{name} from appsettings.json {doubt}", lines[1], StringComparison.Ordinal);
        Assert.Matches($@"^  To give it the test's address, add --env '{name}={{\w+}}'.* add --env {name}\.$", Assert.Single(lines[2..]));
        Options = Options with { Variables = [new(name, "{host}")] };
        Assert.Equal("127.0.0.1", Create().GetValues()[name]);
        Options = Options with { Variables = [new(name, null)] };
        Assert.DoesNotContain(name, Create().GetValues());
    }

    [Theory]
    [InlineData("QUEUE_REDIS_HOST")]
    [InlineData("QUEUE_REDIS_HOSTNAME")]
    public void HostVariable_WithoutAPort_StopsTheTest_AndEachRemedyWorks(string name)
    {
        Inherited[name] = "192.0.2.7";

        Assert.Matches(
            $@"
{name} from your {name} is a host without a port.*
.* --env '{name}={{host}}' --env 'QUEUE_REDIS_PORT={{port}}'.*
"
            + $@".* --env '{name}={{address}}'\. .* --env {name}\.$",
            Refuse());
        Options = Options with { Variables = [new(name, "{host}"), new("QUEUE_REDIS_PORT", "{port}")] };
        Assert.Equal($"{name}=127.0.0.1 | QUEUE_REDIS_PORT=7001", GetOtherVariables());
        Options = Options with { Variables = [new(name, "{address}")] };
        Assert.Equal($"{name}=127.0.0.1:7001", GetOtherVariables());
    }

    [Theory]
    [InlineData("REDIS_HOST", "127.0.0.1")]
    [InlineData("REDIS_HOSTNAME", "127.0.0.1")]
    [InlineData("Redis__Host", "localhost:7001")]
    public void HostVariable_BesideTheUsualPort_OrOverAKeyOfAppsettings_IsSure(string name, string value)
    {
        WriteSettings("Redis:Host=other");
        Inherited[name] = "mine";

        Assert.Equal(value, Create().GetValues()[name]);
    }

    [Theory]
    [InlineData("a:6379", "127.0.0.1")]
    [InlineData("192.0.2.7", "localhost")]
    public void SecondEndpoint_OfAList_StopsTheTest_AndItsRemedyIsAnotherName(string first, string otherName)
    {
        WriteSettings($"Redis:Endpoints:0={first} | Redis:Endpoints:1=b:6379");

        Assert.Matches($"same address as Redis__Endpoints__0, .*\n.* --env 'Redis__Endpoints__1={otherName}:{{port}}'", Refuse());
        Options = Options with { Variables = [new("Redis__Endpoints__1", $"{otherName}:{{port}}")] };
        var values = Create().GetValues();
        Assert.Equal(2, new EndPointCollection { values["Redis__Endpoints__0"]!, values["Redis__Endpoints__1"]! }.Count);
    }

    [Theory]
    [InlineData("Redis:Hosts:0:Host=a | Redis:Hosts:0:Port=7000 | Redis:Hosts:1:Host=b | Redis:Hosts:1:Port=7000", true)]
    [InlineData("Redis:Endpoints:0=a | Redis:Endpoints:1=b | Redis:Endpoints:2=c", true)]
    [InlineData("Tenants:0:Host=a | Tenants:0:Port=6379 | Tenants:1:Host=b | Tenants:1:Port=6379", false)]
    public void LongerList_StopsTheTest_UnlessItsItemsAreClients(string settings, bool stops)
    {
        WriteSettings(settings);

        Assert.Equal(stops, Record.Exception(() => Create())?.Message.Contains("have one item", StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData("REDIS_URL=redis://tested/5", "REDIS_URL")]
    [InlineData("REDIS_HOST=tested | REDIS_DB=5", "REDIS_HOST")]
    [InlineData("Cache=tested,defaultDatabase=5", "Cache")]
    public void OtherDatabase_OfTheUsersServer_StopsTheTest_UntilTheUserNamesOne(string settings, string name)
    {
        WriteSettings(settings);
        Options = Options with { Redis = new("tested", 6379) };

        Assert.Matches($@"\n{name} from appsettings.json uses database 5\. .*\n.* end the URL of --redis in /5\.\n", Refuse());
        Options = Options with { Redis = new("tested", 6379, Database: 5) };
        Assert.Equal("redis://127.0.0.1:7001/5", Create().GetValues()["REDIS_URL"]);
        Options = Options with { Redis = new("tested", 6379), Variables = [new(name, "{host}")] };
        Assert.Equal("127.0.0.1:7001", Create().GetValues()["ConnectionStrings__redis"]);
    }

    [Fact]
    public void Code_InTheCommand_IsNoSetting() => Assert.Equal(5, Describe("node -e 'const redisUrl=process.env.REDIS_URL'").Length);

    [Theory]
    [InlineData("A=redis://a | B=redis://b", null)]
    [InlineData("A=redis://localhost/2 | B=127.0.0.1,defaultDatabase=2", "redis://tested/2")]
    public void Addresses_OfOneDatabase_AreBothReplaced(string settings, string? redis)
    {
        WriteSettings(settings);
        Options = Options with { Redis = RedisUrl.Parse(redis ?? "", out _) };

        Assert.Matches("^A=redis://127.0.0.1:7001(/2)? [|] B=(redis://)?127.0.0.1:7001(,defaultDatabase=2)?$", GetOtherVariables());
    }

    [Fact]
    public void Addresses_AtTheTestsFixedPort_Stay()
    {
        WriteSettings("A=localhost:7000,defaultDatabase=1 | ConnectionStrings:jobs=127.0.0.1:7000 | B=redis://mine:7000");
        Options = Options with { Port = 7000 };

        Assert.Equal("B=redis://127.0.0.1:7001", GetOtherVariables());
    }

    [Fact]
    public void Siblings_GetTheCredentialsOfTheTestsRedis_AndShowNoPassword()
    {
        WriteSettings("Cache:Host=mine | Cache:Port=6379 | Cache:Ssl=false | Cache:Password=s3cret-1 | Cache:User=ada");
        Options = Options with { UsesTls = true, Password = "s3cret-2", Variables = [new("Cache__User", null)] };

        Assert.Equal("Cache__Host=127.0.0.1 | Cache__Password=s3cret-2 | Cache__Port=7001 | Cache__Ssl=true", GetOtherVariables());
        Assert.Equal(["Cache__Password=***", "Cache__Ssl=true", "Cache__User is left as it is by --env"], Describe()[^3..]);
    }

    [Theory]
    [InlineData("A=rediss://:s3cret@mine:7000/1?family=6", "A", null, "mine:7000")]
    [InlineData("A=a,b:7000,ssl=true", "a", null, "a:6380 b:7000")]
    [InlineData("Redis:Host=mine | Redis:Port=7000 | Redis:Password=s3cret", "Redis:Port", null, "mine:7000")]
    [InlineData("A=mine:7000", "A", null, "mine:7000")]
    [InlineData("A=redis://mine", "A", "redis://other", "other:6379")]
    [InlineData("Database:Host=mine", "Database__Host", "localhost", "")]
    public void Env_ThatKeepsOrSetsAnAddress_AllowsItsServers(string settings, string name, string? value, string allowed)
    {
        WriteSettings(settings);
        Options = Options with { Variables = [new(name, value)] };

        Assert.Equal(value is null ? "" : $"{name}={value}", GetOtherVariables());
        Assert.Equal(allowed, string.Join(' ', Create().AllowedServers.Select(server => $"{server.Host}:{server.Port}")));
    }

    [Fact]
    public void Env_WithoutAValue_AlsoKeepsTheUsualVariables()
    {
        (Inherited["REDIS_HOST"], Inherited["REDIS_PORT"], Inherited["REDIS_SENTINELS"]) = ("mine", "7000", "mine:26379");
        Options = Options with { Variables = [new("REDIS_HOST", "{host}"), new("REDIS_HOST", null), new("REDIS_SENTINELS", null)] };

        Assert.Equal(["REDIS_URL", "REDIS_URLS", "ConnectionStrings__redis"], Create().GetValues().Keys);
    }

    [Theory]
    [InlineData("dotnet run -lp url", "The profile 'url' in Properties/launchSettings.json sets BROKER", "Move that", "BROKER")]
    [InlineData("dotnet run -lp jobs", "sets ConnectionStrings__jobs", "Move that", "ConnectionStrings__jobs")]
    [InlineData("dotnet run -lp port", "sets Cache__Port", "Move that", "Cache__Port")]
    [InlineData("app --Cache:Main redis://:s3cret@mine", "The command sets --Cache:Main", "Let a shell", "Cache__Main")]
    public void Address_InAProfileOrAnArgument_StopsTheTest_UnlessItIsKept(string command, string cause, string remedy, string name)
    {
        WriteSettings("Cache:Host=localhost");
        Write("Properties/launchSettings.json", """
            { "profiles": {
              "url": { "commandName": "Project", "environmentVariables": { "BROKER": "redis://:s3cret@mine" } },
              "jobs": { "commandName": "Project", "environmentVariables": { "ConnectionStrings__jobs": "mine:7000" } },
              "port": { "commandName": "Project", "environmentVariables": { "Cache__Port": "6379" } }
            } }
            """);

        Assert.Matches($@"{cause}, which would replace .*\n{remedy} .* add --env {name}\.$", Refuse(command));
        Options = Options with { Variables = [new(name, null)] };
        Assert.Single(Create(command).AllowedServers);
    }

    [Fact]
    public void Name_ThatShDrops_StopsTheTest_UntilTheCommandSetsIt()
    {
        WriteSettings("ConnectionStrings:my-cache=mine:6379");

        Assert.Equal("ConnectionStrings__my-cache=localhost:7001", GetOtherVariables());
        Assert.Contains("put env ConnectionStrings__my-cache=$ConnectionStrings__redis", Refuse("sh -c app"), StringComparison.Ordinal);
        Assert.EndsWith(
            "which wins.", Describe("sh -c 'env ConnectionStrings__my-cache=$ConnectionStrings__redis app'")[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Name=shop", "{address}", true)]
    [InlineData("Name=shop", "{address},asyncTimeout=400", false)]
    [InlineData("ConnectionStrings:redis=mine:7000", "{address}", false)]
    [InlineData("ConnectionStrings:redis=mine", "{address}", false)]
    public void Options_MayBeUnseen_OnlyWithoutAnOwnAddressOrOptionsInEnv(string settings, string template, bool mayBeUnseen)
    {
        WriteSettings(settings);
        Options = Options with { Variables = [new("CACHE", template)] };

        Assert.Equal(mayBeUnseen, Create().MayReplaceUnseenOptions);
    }

    private void WriteSettings(string settings) => Write("appsettings.json", JsonSerializer.Serialize(
        settings.Split(" | ").Select(setting => setting.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1])));

    private string GetOtherVariables() => string.Join(" | ", Create().GetValues().Where(variable => !UsualVariables.Has(variable.Key))
        .OrderBy(variable => variable.Key, StringComparer.OrdinalIgnoreCase).Select(variable => $"{variable.Key}={variable.Value}"));
}
