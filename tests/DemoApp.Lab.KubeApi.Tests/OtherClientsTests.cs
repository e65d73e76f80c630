using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi;

/// <summary>What charts, old clients and those of other languages ask for, and kubectl does not.</summary>
[CiTier]
public sealed class OtherClientsTests : IAsyncLifetime
{
    private const string ConfigMaps = "api/v1/namespaces/default/configmaps";
    private RunningApi api = null!;
    private HttpClient http = null!;

    private static CancellationToken End => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        api = await RunningApi.StartAsync();
        http = api.Http();
    }

    public async ValueTask DisposeAsync()
    {
        http.Dispose();
        await api.DisposeAsync();
    }

    [Theory]
    [InlineData("watch=True", true)]
    [InlineData("watch=t", true)]
    [InlineData("watch", true)]
    [InlineData("watch=False", false)]
    [InlineData("watch=0", false)]
    public async Task Watch_AskedForAsOtherLanguagesWriteIt_IsOne(string query, bool watches)
    {
        await CreateAsync("""{"metadata":{"name":"a"}}""");

        var first = JsonNode.Parse((await http.GetStringAsync($"{ConfigMaps}?{query}&timeoutSeconds=1", End)).Split('\n')[0])!;

        Assert.Equal(watches ? "ADDED" : null, first["type"]?.GetValue<string>());
    }

    [Theory]
    [InlineData("api/v1/watch/configmaps", 2)]
    [InlineData("api/v1/watch/namespaces/default/configmaps", 2)]
    [InlineData("api/v1/watch/namespaces/default/configmaps/b", 1)]
    public async Task Watch_ByItsOldAddress_BringsEvents(string address, int events)
    {
        await CreateAsync("""{"metadata":{"name":"a"}}""");
        await CreateAsync("""{"metadata":{"name":"b"}}""");

        var lines = (await http.GetStringAsync($"{address}?timeoutSeconds=1", End)).Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.Equal(events, lines.Length);
        Assert.Contains("\"name\":\"b\"", lines[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"metadata":{"name":"x","labels":{"a b":"1"}}}""", "metadata.labels: Invalid value: \"a b\": name part must consist of")]
    [InlineData("""{"metadata":{"name":"x","labels":{"a":"-"}}}""", "metadata.labels: Invalid value: \"-\": a valid label must be")]
    [InlineData("""{"metadata":{"name":"x","labels":{"A.B/c":"1"}}}""", "metadata.labels: Invalid value: \"A.B/c\": prefix part a lowercase RFC 1123 subdomain")]
    [InlineData("""{"metadata":{"name":"x","annotations":{"a/b/c":"1"}}}""", "metadata.annotations: Invalid value: \"a/b/c\": a qualified name must consist of")]
    public async Task Labels_ThatKubernetesRefuses_AreRefusedInItsWords(string body, string why)
    {
        var answer = await CreateAsync(body);

        Assert.Equal(HttpStatusCode.UnprocessableEntity, answer.Status);
        Assert.Contains(why, answer.Body["message"]!.GetValue<string>(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("data", 1024 * 1024, "[]")]
    [InlineData("annotations", 256 * 1024, "metadata.annotations")]
    public async Task Object_LargerThanKubernetesStores_IsRefused_AndOneOfThatSizeIsNot(string part, int limit, string field)
    {
        var tooLong = await CreateAsync(Body(limit + 1));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, tooLong.Status);
        Assert.Equal(
            $"ConfigMap \"x\" is invalid: {field}: Too long: may not be more than {limit} bytes", tooLong.Body["message"]!.GetValue<string>());
        Assert.Equal(HttpStatusCode.Created, (await CreateAsync(Body(limit))).Status);

        string Body(int size) => new JsonObject
        {
            ["metadata"] = new JsonObject { ["name"] = "x", ["annotations"] = part == "data" ? null : Text(size - 1) },
            ["data"] = part == "data" ? Text(size) : null,
        }.ToJsonString();

        static JsonObject Text(int size) => new() { ["a"] = new string('x', size) };
    }

    [Fact]
    public async Task Kinds_ThatNothingActsOn_AreKept_AndSaySo()
    {
        const string Webhook = """{"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration","metadata":{"name":"w"},"webhooks":[]}""";
        const string Policy = """{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"p"},"spec":{"podSelector":{}}}""";

        var webhook = await api.KubectlAsync("apply -n default -f -", Webhook);
        var policy = await api.KubectlAsync("apply -n default -f -", Policy);

        Assert.True(webhook.Exit + policy.Exit == 0, webhook.Text + policy.Text);
        Assert.Contains("Warning: The lab stores this ValidatingWebhookConfiguration, but does not ask it.", webhook.Text, StringComparison.Ordinal);
        Assert.Contains("Warning: The lab stores this NetworkPolicy, but does not enforce it.", policy.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OpenApi2_ReadAsJson_DescribesKindsByTheirOldReferences()
    {
        var document = JsonNode.Parse(await http.GetStringAsync("openapi/v2", End))!;

        var map = document["definitions"]!["io.k8s.api.core.v1.ConfigMap"]!["properties"]!;
        Assert.Equal("string", map["data"]!["additionalProperties"]!["type"]!.GetValue<string>());
        Assert.Contains("#/definitions/", map["metadata"]!.ToJsonString(), StringComparison.Ordinal);
        Assert.DoesNotContain("#/components/", document.ToJsonString(), StringComparison.Ordinal);
    }

    private async Task<(HttpStatusCode Status, JsonNode Body)> CreateAsync(string body)
    {
        using var answer = await http.PostAsync(ConfigMaps, new StringContent(body, Encoding.UTF8, "application/json"), End);
        return (answer.StatusCode, JsonNode.Parse(await answer.Content.ReadAsStringAsync(End))!);
    }
}
