using System.Text.Json;
using DemoApp.Tester.Addresses;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>
/// Mixes addresses of Redis with other settings, in appsettings, in .env files and in variables. Unless the test stops, the application
/// then reads no address or password of the user's Redis, and reads every other setting unchanged. The guard knows each replaced server.
/// </summary>
public sealed class GeneratedSettingsTests : CommandFolder
{
    private const string Secret = "s3cret";

    private static readonly string[] Hosts = ["mine", "mine.example.com", "mine_1", "192.0.2.7"];

    private static readonly string[] Others =
    [
        "Server=db,1433;Database=shop;Password=a,b", "Host=db;Port=6379", "00:00:05", "12:30", "true", "6379", "https://db:6379/", "",
        "/var/lib/redis", "Shop.Cache, Shop, Version=1.0.0.0, Culture=neutral", "a b", "*/5 * * * *", "{url}", "=", ",", ":", "ü@[::",
    ];

    private static readonly string[] Unparsed = ["tcp://mine:6379", "mine:6379/0", "unix:///run/redis.sock", "/run/redis.sock", "${OTHER}"];

    private static readonly string[] DotEnvFiles = [".env", ".env.local", ".env.development", "named.env"];

    private const string Command = "app --env-file named.env", Appsettings = "appsettings.json", Exported = "exported";

    private enum Fate
    {
        Stays,
        IsReplaced,
        Stops,
    }

    [Fact]
    public void Settings_OfAnyMix_AreReplacedStopTheTestOrStay()
    {
        var stops = 0;
        var count = Seeds.Count(300, 5000, "SETTINGS_SEEDS");
        for (var seed = 1; seed <= count; seed++)
        {
            var random = new Random(seed);
            var settings = Enumerable.Range(0, random.Next(1, 7)).SelectMany(number => Draw(random, $"Part{number}")).ToList();
            var problem = Record.Exception(() => Check(settings, random));
            Assert.True(problem is null, $"Seed {seed}: {string.Join(" | ", settings)}\n{problem}");
            stops += settings.Exists(setting => setting.Fate == Fate.Stops) ? 1 : 0;
        }
        Assert.InRange(stops, count / 10, count * 3 / 4);
    }

    private static Entry[] Draw(Random random, string section)
    {
        var (host, redis) = (Pick(Hosts), Pick("Redis", "redis", "VALKEY", "SessionRedis"));
        var (usualPort, otherPort) = (Pick("6379", "6380", "26379"), $"{random.Next(7100, 20000)}");
        var option = Pick("abortConnect=false", $"password={Secret}", "ssl=true", " syncTimeout = 400");
        var addressWord = Pick("Host", "Server", "Endpoint", "Address", "Configuration", "ConnectionString");
        var source = Pick(Appsettings, Exported, Pick(DotEnvFiles));
        var isHostVariable = addressWord == "Host" && source != Appsettings;
        Entry[] entries = random.Next(15) switch
        {
            0 => Sure($"{section}:Main", $"{Pick("redis", "rediss", "valkey")}://{Pick("", $":{Secret}@", $"ada:{Secret}/?@")}{host}"),
            1 => Sure($"ConnectionStrings:{section}", $"{host}{Pick("", $":{otherPort}")},{option}"),
            2 => Sure($"{section}:Main", $"{Pick("", $"{host}:{otherPort},")}{host}:{usualPort}"),
            3 => Sure($"{section}:{redis}:{addressWord}", $"{host}:{otherPort}"),
            4 => HostWithPort($"{section}:{redis}", otherPort),
            5 => HostWithPort(section, usualPort),
            6 => [new(Pick($"ConnectionStrings:{section}", $"{section}:ConnectionString"), $"{host}:{otherPort}", Fate.Stops)],
            7 => [new($"{section}:{redis}:{Pick("InstanceName", "Password", "KeyPrefix")}", Pick("shop", $"shop:{usualPort}"), Fate.Stays)],
            8 => [new($"{section}:Host", "db", Fate.Stays), new($"{section}:Port", otherPort, Fate.Stays)],
            9 => [new($"{section}:{redis}:{addressWord}", host, isHostVariable ? Fate.Stops : Fate.IsReplaced)],
            10 => [new($"{section}:{redis}:{Pick(addressWord, "Url", "Socket")}", Pick(Unparsed), Fate.Stops)],
            11 => [new($"{section}:{redis}:{Pick(addressWord, "Url", "Socket")}", Pick("", "https://db:6379/"), Fate.Stays)],
            12 => UrlWithPassword(Pick($"{section}:", $"{section}:{redis}:", $"{section}_", $"{section}_{redis}_")),
            13 => [.. Sure($"{section}:{redis}:Endpoints:0", host), new($"{section}:{redis}:Endpoints:1", $"b:{otherPort}", Fate.Stops)],
            _ => [new(Pick($"ConnectionStrings:{section}", $"{section}:{redis}:Value"), Pick(Others), Fate.Stays)],
        };
        // A password may well be in another source than its address.
        return [.. entries.Select(entry => entry with { Source = entry.Value == Secret ? Pick([source, .. DotEnvFiles]) : source })];

        string Pick(params string[] choices) => choices[random.Next(choices.Length)];

        static Entry[] Sure(string key, string value) => [new(key, value, Fate.IsReplaced)];

        Entry[] UrlWithPassword(string prefix) =>
            [.. Sure($"{prefix}Url", $"redis://{host}:{otherPort}"), .. Sure($"{prefix}Password", Secret)];

        Entry[] HostWithPort(string prefix, string port) =>
            [.. Sure($"{prefix}:Host", host), .. Sure($"{prefix}:Port", port), .. Sure($"{prefix}:Password", Secret)];
    }

    private static string ToLine(Entry setting, Random random)
    {
        var quote = "'\"` "[random.Next(4)];
        var value = $"{quote}{setting.Value}{quote}";
        return $"{Pick("", "export ", "  ")}{setting.Variable}{Pick("=", " = ")}{value}{Pick("", " # A=redis://old")}";

        string Pick(params string[] choices) => choices[random.Next(choices.Length)];
    }

    private void Check(List<Entry> settings, Random random)
    {
        var bySource = settings.ToLookup(setting => setting.Source);
        var file = Write(Appsettings, JsonSerializer.Serialize(bySource[Appsettings].ToDictionary(own => own.Key, own => own.Value)));
        Inherited.Clear();
        foreach (var setting in bySource[Exported])
        {
            Inherited[setting.Variable.ToUpperInvariant()] = setting.Value;
        }
        foreach (var name in DotEnvFiles)
        {
            var (start, lineEnd) = random.Next(2) == 0 ? ("", "\n") : ("\uFEFF", "\r\n");
            Write(name, start + string.Join(lineEnd, bySource[name].Select(setting => ToLine(setting, random))));
        }

        var doubtful = settings.FindAll(setting => setting.Fate == Fate.Stops);
        Options = Options with { Variables = [] };
        if (doubtful is not [])
        {
            var message = Refuse(Command);
            Assert.All(doubtful, setting => Assert.Contains($"--env {setting.Variable}.", message, StringComparison.OrdinalIgnoreCase));
            Options = Options with { Variables = [.. doubtful.Select(setting => KeyValuePair.Create(setting.Variable, (string?)null))] };
        }

        var variables = Inherited.ToDictionary(variable => variable.Key, string? (variable) => variable.Value);
        var environment = Create(Command);
        environment.GetValues().ToList().ForEach(variable => variables[variable.Key] = variable.Value);
        foreach (var setting in settings.Where(setting => DotEnvFiles.Contains(setting.Source)))
        {
            // A loader sets only what is not set yet, under that very name.
            var isPassedOn = !variables.TryAdd(setting.Variable, setting.Value);
            Assert.Equal(setting.Fate == Fate.IsReplaced, isPassedOn);
        }
        // .NET takes any of the spellings of a key, so they must all agree.
        var byKey = variables
            .GroupBy(variable => variable.Key.Replace("__", ":", StringComparison.Ordinal), StringComparer.OrdinalIgnoreCase)
            .Select(spellings => KeyValuePair.Create(spellings.Key, spellings.Select(spelling => spelling.Value).Distinct().Single()));
        var seen = new ConfigurationBuilder().AddJsonFile(file).AddInMemoryCollection(byKey).Build();
        foreach (var setting in settings)
        {
            if (setting.Fate == Fate.IsReplaced)
            {
                Assert.Matches(
                    @"^(((redis://)?127\.0\.0\.1|localhost)(:7001(,abortConnect=false|,syncTimeout=400)?)?|7001|)$", seen[setting.Key]);
                var hosts = Hosts.Where(host => setting.Value.Split(':', '/', '@', ',').Contains(host));
                Assert.Subset(environment.ReplacedServers.Select(server => server.Host).ToHashSet(), hosts.ToHashSet());
            }
            else
            {
                Assert.Equal(setting.Value, seen[setting.Key]);
            }
        }
        Assert.DoesNotContain(Secret, string.Concat(Describe(Command)), StringComparison.Ordinal);
    }

    private sealed record Entry(string Key, string Value, Fate Fate)
    {
        public string Source { get; init; } = "";

        public string Variable => ConfigurationKey.ToVariable(Key);
    }
}
