using System.Security.Cryptography;
using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi;
using DemoApp.Lab.KubeApi.Access.Identities;
using DemoApp.Lab.KubeApi.Types;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Access;

public sealed class ServiceAccountTokensTests : IDisposable
{
    private static readonly string[] ApiServer = [ServiceAccountTokens.Issuer];
    private readonly TestClock time = new(new(2026, 11, 25, 9, 0, 0, TimeSpan.Zero));
    private readonly ApiCluster cluster;
    private readonly ServiceAccountTokens tokens;
    private readonly JsonObject account;

    public ServiceAccountTokensTests()
    {
        cluster = new(new(), new(), time, new() { ClusterName = "c", Port = 0, Certificate = null!, Token = "t" });
        tokens = new(cluster);
        account = cluster.Store.Create(BuiltInTypes.ServiceAccounts, Named("sa", "uid-1"));
    }

    public void Dispose() => tokens.Dispose();

    [Fact]
    public async Task Token_Issued_IsItsAccountUntilItExpires()
    {
        var token = tokens.Issue(account, ApiServer, 600, null);
        time.Advance(TimeSpan.FromSeconds(599));
        var user = (await tokens.FindAsync(token, ApiServer))!;
        Assert.Equal("system:serviceaccount:redis:sa", user.Name);
        Assert.Equal("uid-1", user.Uid);
        Assert.Equal(["system:serviceaccounts", "system:serviceaccounts:redis", "system:authenticated"], user.Groups);
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(await tokens.FindAsync(token, ApiServer));
    }

    [Fact]
    public async Task Token_OfAnAccountMadeAnew_IsNoLongerGood()
    {
        var token = tokens.Issue(account, ApiServer, 600, null);
        cluster.Store.Update(BuiltInTypes.ServiceAccounts, "redis", "sa", _ => null);
        cluster.Store.Create(BuiltInTypes.ServiceAccounts, Named("sa", "uid-2"));
        Assert.Null(await tokens.FindAsync(token, ApiServer));
    }

    [Fact]
    public async Task Token_BoundToAPod_EndsWithThePod()
    {
        var pod = cluster.Store.Create(BuiltInTypes.Pods, Named("p1", "uid-p"));
        var token = tokens.Issue(account, ApiServer, 600, (BuiltInTypes.Pods, pod));
        Assert.Equal(["p1"], (await tokens.FindAsync(token, ApiServer))!.Extra["authentication.kubernetes.io/pod-name"]);
        cluster.Store.Update(BuiltInTypes.Pods, "redis", "p1", _ => null);
        Assert.Null(await tokens.FindAsync(token, ApiServer));
    }

    [Fact]
    public async Task Token_ForAnotherAudience_IsGoodForThatOneOnly()
    {
        var token = tokens.Issue(account, ["vault"], 600, null);
        Assert.Null(await tokens.FindAsync(token, ApiServer));
        Assert.NotNull(await tokens.FindAsync(token, ["vault"]));
    }

    [Fact]
    public async Task Token_ForgedOrOfAnotherServer_IsNobody()
    {
        using var other = new ServiceAccountTokens(cluster);
        Assert.Null(await tokens.FindAsync(other.Issue(account, ApiServer, 600, null), ApiServer));
        var parts = tokens.Issue(account, ApiServer, 600, null).Split('.');
        Assert.Null(await tokens.FindAsync($"{parts[0]}.{parts[1]}x.{parts[2]}", ApiServer));
        Assert.Null(await tokens.FindAsync($"eyJhbGciOiJub25lIn0.{parts[1]}.", ApiServer));
        Assert.Null(await tokens.FindAsync("a.b.c", ApiServer));
        Assert.Null(await tokens.FindAsync("", ApiServer));
    }

    [Fact]
    public async Task Token_IssuedByRelease1f35338_StillVerifies()
    {
        // Printed by "kubectl create token default", with the public half of that lab's pki/sa.key.
        const string token =
            "eyJhbGciOiJFUzI1NiIsImtpZCI6InZhbmJBNzdVclBONFBZZFRmQWJFcTc0REpfb1NOZ2gwbUk2ZlVyX2FGVjQifQ.eyJhdWQiOlsiaHR0cHM6Ly9rdWJlc"
            + "m5ldGVzLmRlZmF1bHQuc3ZjIl0sImV4cCI6MTc5ODI0NTc2NywiaWF0IjoxNzk4MjQyMTY3LCJpc3MiOiJodHRwczovL2t1YmVybmV0ZXMuZGVmYXVsdC5zd"
            + "mMiLCJqdGkiOiI0ZTI0OTMyMC01OTNjLTQ5M2EtYWNiZi0xNzBjNjE4Njk3ZGIiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6InJlZGlzIiwic2Vyd"
            + "mljZWFjY291bnQiOnsibmFtZSI6ImRlZmF1bHQiLCJ1aWQiOiJmYzIxYjE3ZC0yMzkxLTQ4NDQtOTM2YS0wMDAwMDAwMDAwMDMifX0sIm5iZiI6MTc5ODI0M"
            + "jE2Nywic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OnJlZGlzOmRlZmF1bHQifQ.-2ZZ4gZg8AJUdeZjMg9e3bsZyYnxlNA4C1AVcWIzdS6DFFKIMiMS-T"
            + "P7CYUS1VLPLUHpc96b2ULongfRQGmGug";
        const string publicKey = """
            -----BEGIN PUBLIC KEY-----
            MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAELUfHD+n/ax+jNNfrzSTrJRY8Dlym
            v/MJfP8JfgnM8ntnwBYBmkmn8IeDyP/aYO7iP6f6hQDBrjU9iMD1U4lvHQ==
            -----END PUBLIC KEY-----
            """;
        var issued = new TestClock(DateTimeOffset.FromUnixTimeSeconds(1798242167));
        var restarted = new ApiCluster(new(), new(), issued, cluster.Options with { ServiceAccountKey = publicKey });
        restarted.Store.Create(BuiltInTypes.ServiceAccounts, Named("default", "fc21b17d-2391-4844-936a-000000000003"));
        using var verifier = new ServiceAccountTokens(restarted);

        Assert.Equal("system:serviceaccount:redis:default", (await verifier.FindAsync(token, ApiServer))?.Name);
    }

    [Fact]
    public async Task Token_AfterARestartWithTheSameKey_StillVerifies()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var keyed = new ApiCluster(cluster.Store, new(), time, cluster.Options with { ServiceAccountKey = key.ExportPkcs8PrivateKeyPem() });
        string token;
        using (var before = new ServiceAccountTokens(keyed))
        {
            token = before.Issue(account, ApiServer, 1L << 32, null);
            Assert.NotNull(await before.FindAsync(token, ApiServer));
        }

        using var after = new ServiceAccountTokens(keyed);
        Assert.NotNull(await after.FindAsync(token, ApiServer));
    }

    private static JsonObject Named(string name, string uid) =>
        new() { ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "redis", ["uid"] = uid } };
}
