using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>What a release stored opens whole. The README of each folder in tests/data says what that is.</summary>
public abstract class StoredDataTests(
    StoredData data, string release, string reportId, string breakEvent = "break of demo-clustera started")
{
    private DemoProgram Program => data.Program;

    protected virtual string ReportEnding => "healthy again";

    protected virtual string Operations => "route:succeeded repair:succeeded break:succeeded";

    [Theory]
    [InlineData("demo-clustera", "default", "configmap", "{.data.text}", "written by release RELEASE")]
    [InlineData("demo-clusterb", "default", "configmap", "{.data.text}", "the other site")]
    [InlineData("demo-clustera", "redis", "secret", "{.data.word}", "a2VwdA==")]
    public async Task Objects_AreThere(string cluster, string ns, string kind, string field, string value)
    {
        var seen = await Program.KubectlAsync("--context", cluster, "-n", ns, "get", kind, "notes", "-o", $"jsonpath={field}");
        Assert.Equal(value.Replace("RELEASE", release, StringComparison.Ordinal), seen.Succeeded().Output);
    }

    [Theory]
    [InlineData("from site A", "GET", "text")]
    [InlineData("from site B", "GET", "text-b")]
    [InlineData("written to the log after the snapshot", "GET", "last")]
    [InlineData("46", "GET", "counter")]
    [InlineData("expires in 95 years", "GET", "far")]
    [InlineData("4797770348", "EVAL", "return math.floor(redis.call('PEXPIRETIME', KEYS[1]) / 1000)", "1", "far")]
    [InlineData("1", "GETBIT", "bits", "7")]
    [InlineData("a\n7", "HMGET", "hash", "field", "number")]
    [InlineData("1\n1\n1\n0", "SMISMEMBER", "set", "one", "two", "three", "four")]
    [InlineData("low\n1.5\nhigh\n3", "ZRANGE", "sorted", "0", "-1", "WITHSCORES")]
    [InlineData("3", "PFCOUNT", "visitors")]
    [InlineData("0", "EXISTS", "removed")]
    public async Task Keys_AreThereAtBothSites(string value, params string[] command)
    {
        foreach (var site in (int[])[0, 1])
        {
            Assert.Equal(value, (await Program.RedisAsync(site, command)).Succeeded().Output.TrimEnd());
        }
    }

    [Fact]
    public async Task Definitions_AreUpgradedToRedisFields()
    {
        var answer = await Program.KubectlAsync(
            "-n", "redis", "patch", "rec", "demo-clustera", "--dry-run=server", "--type=merge", "-p", """{"spec":{"resp3Default":true}}""",
            "-o", "jsonpath={.spec.resp3Default}");
        Assert.Equal("true", answer.Succeeded().Output);
    }

    [Theory]
    [InlineData("demo-clustera")]
    [InlineData("demo-clusterb")]
    public async Task Rec_GetsTheLabelDisposable(string cluster)
    {
        var answer = await Program.KubectlAsync(
            "--context", cluster, "-n", "redis", "get", "rec", "-l", "demoapp/disposable=true", "-o", "jsonpath={.items[*].metadata.name}");
        Assert.Equal(cluster, answer.Succeeded().Output);
    }

    [Fact]
    public async Task Definitions_AreUpgradedToDeadConnections() => (await Program.KubectlAsync(
        "create", "--dry-run=server", "-f", Path.Combine(Repository.Root, "k8s", "chaos", "testdb-dead-connections.yaml"))).Succeeded();

    [Fact]
    public async Task Report_IsListedAndOpens()
    {
        Assert.Contains((await JsonAsync("/api/v1/reports")).AsArray(), report => report!.Id() == reportId);
        var report = await ReportAsync();
        Assert.Equal(("ended", ReportEnding), (report.Status(), $"{report["ended"]}"));
        Assert.True(report["events"]!.AsArray().Count > 20 && report["seconds"]!["at"]!.AsArray().Count > 10, report.ToJsonString());
        foreach (var (form, words) in new[]
        {
            ("md", "demo-clustera was down for"), ("html", "<svg class=\"chart\""), ("html", "<svg class=\"band\""),
            ("csv", breakEvent),
        })
        {
            Assert.Contains(words, (await Program.PageAsync($"/api/v1/reports/{reportId}?format={form}")).Body, StringComparison.Ordinal);
        }
    }

    [Fact]
    public Task Route_IsTakenAgain() => Until.SeenAsync(
        "the route of demo-clusterb", async () => $"{(await JsonAsync("/api/v1/clusters/demo-clusterb"))["route"]!["service"]}",
        service => service == "group");

    [Fact]
    public Task Operations_AreListed() => Until.SeenAsync(
        "the operations", async () => string.Join(' ', (await Program.OperationsAsync()).Select(one => $"{one!["kind"]}:{one["status"]}")),
        seen => seen == Operations);

    private async Task AssertCartAsync(string cookies, string order)
    {
        var ct = TestContext.Current.CancellationToken;
        using var attendee = new HttpClient(new SocketsHttpHandler { UseCookies = false }) { BaseAddress = Program.Address };
        attendee.DefaultRequestHeaders.Add("Cookie", cookies);
        attendee.DefaultRequestHeaders.Add("Idempotency-Key", "mug-20");

        using var resent = await attendee.PostAsJsonAsync("/api/v1/sites/demo-clustera/cart", new { product = "mug", quantity = 1 }, ct);
        var shop = JsonNode.Parse(await attendee.GetStringAsync("/api/v1/sites/demo-clustera/shop", ct))!;

        Assert.True(resent.IsSuccessStatusCode);
        Assert.Equal(["20 mug", "1 lamp"], shop["cart"]!["lines"]!.AsArray().Select(line => $"{line!["quantity"]} {line["product"]}"));
        Assert.Equal(order, $"{Assert.Single(shop["orders"]!.AsArray())!["number"]}");
        Assert.Equal(0, (int)shop["writes"]!["notHere"]!);
        // An unsigned cookie claims no writes, so only the database shows that their marks are still there.
        var marks = await Program.RedisAsync(0, "ZCARD", $"shop:writes:{{shop:cart:{cookies.Split('=', ';')[1]}}}:demo-clustera");
        Assert.InRange(int.Parse(marks.Succeeded().Output, CultureInfo.InvariantCulture), 25, 30);
    }

    private static string DescribePredictions(JsonNode owner) =>
        string.Join("; ", owner["predictions"]!.AsArray().Select(prediction => Describe(prediction!)));

    private static string Describe(JsonNode prediction)
    {
        var counts = prediction["counts"]!.AsObject().Select(count => $"{count.Key}={count.Value}").Order(StringComparer.Ordinal);
        return $"{prediction["id"]} {prediction["state"]} {prediction["observed"]}: {string.Join(' ', counts)}";
    }

    private Task<JsonNode> ReportAsync() => JsonAsync($"/api/v1/reports/{reportId}");

    private async Task<JsonNode> JsonAsync(string path) =>
        JsonNode.Parse(await Program.Http.GetStringAsync(path, TestContext.Current.CancellationToken))!;

    public sealed class Release22e7004(Release22e7004.Data stored)
        : StoredDataTests(stored, "22e7004", "20261220-123912-demo-clustera"), IClassFixture<Release22e7004.Data>
    {
        public sealed class Data() : StoredData("format-1");
    }

    public sealed class Release1f35338(Release1f35338.Data stored)
        : StoredDataTests(stored, "1f35338", "20261225-233852-demo-clustera"), IClassFixture<Release1f35338.Data>
    {
        private const string Folder = "release-1f35338";

        [Theory]
        [InlineData("first\nsecond\nthird\nfourth", "LRANGE", "list", "0", "-1")]
        [InlineData("by a script", "GET", "scripted")]
        [InlineData("one\ntwo", "LRANGE", "scripted-list", "0", "-1")]
        public Task ListsAndWritesOfScripts_AreThereAtBothSites(string value, params string[] command) =>
            Keys_AreThereAtBothSites(value, command);

        [Fact]
        public async Task Cart_IsShownForItsCookie()
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/sites/demo-clustera/shop");
            request.Headers.Add("Cookie", "cart=448bfcb9e3861022be80af7894ef4c70");
            using var answer = await Program.Http.SendAsync(request, TestContext.Current.CancellationToken);

            var shop = JsonNode.Parse(await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
            Assert.Equal(["2 mug"], shop["cart"]!["lines"]!.AsArray().Select(line => $"{line!["quantity"]} {line["product"]}"));
        }

        [Fact]
        public async Task Findings_AreInTheReportWithTheirVerdicts()
        {
            var findings = (await ReportAsync())["events"]!.AsArray().Where(one => $"{one!["kind"]}" == "Finding").ToArray();

            Assert.Equal(["right", "wrong"], findings.Select(one => $"{one!["value"]}"));
            Assert.Contains("All pods were deleted.", $"{findings[0]!["text"]}", StringComparison.Ordinal);
        }

        /// <summary>No cookie of that release is valid any more. The log would name a file that cannot be read.</summary>
        [Fact]
        public async Task Sessions_KeepTheirSecret()
        {
            using var signedIn = await Program.Http.GetAsync(Program.SignInLink, TestContext.Current.CancellationToken);

            Assert.True(signedIn.Headers.Contains("Set-Cookie"));
            Assert.Equal(Secret(Path.Combine(Repository.Root, "tests", "data", Folder)), Secret(Program.DataDirectory));
            Assert.DoesNotContain("sessions.json", Program.Output, StringComparison.Ordinal);

            static string Secret(string folder) =>
                JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "sessions.json")))!["secret"]!.GetValue<string>();
        }

        public sealed class Data() : StoredData(Folder);
    }

    public sealed class ReleaseDee469c9(ReleaseDee469c9.Data stored)
        : StoredDataTests(stored, "dee469c9", "20261226-154243-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<ReleaseDee469c9.Data>
    {
        [Theory]
        [InlineData("first\nsecond\nthird\nfourth", "LRANGE", "list", "0", "-1")]
        [InlineData("Catania\nPalermo", "GEOSEARCH", "places", "FROMLONLAT", "15", "37", "BYRADIUS", "200", "km", "ASC")]
        [InlineData("2002", "PFCOUNT", "crowd")]
        [InlineData("0", "PFADD", "crowd", "1", "77", "1234", "2000")]
        public Task ListsPositionsAndEstimates_AreThereAtBothSites(string value, params string[] command) =>
            Keys_AreThereAtBothSites(value, command);

        public sealed class Data() : StoredData("release-dee469c9");
    }

    public sealed class Release27162d0e(Release27162d0e.Data stored)
        : StoredDataTests(stored, "27162d0e", "20261227-052950-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release27162d0e.Data>
    {
        [Theory]
        [InlineData("first\nsecond\nthird\nfourth", "LRANGE", "list", "0", "-1")]
        [InlineData("2002", "PFCOUNT", "crowd")]
        [InlineData("0", "PFADD", "crowd", "1", "77", "1234", "2000")]
        [InlineData("ONE two three", "GET", "appended")]
        [InlineData("3", "BITCOUNT", "bitmap")]
        [InlineData("1", "GETBIT", "bitmap", "100000")]
        public Task ListsEstimatesAndChangedStrings_AreThereAtBothSites(string value, params string[] command) =>
            Keys_AreThereAtBothSites(value, command);

        [Fact]
        public async Task BestTimeOfADrill_IsListed()
        {
            var incidents = (await JsonAsync("/api/v1/drill"))["incidents"]!.AsArray();

            Assert.Equal(5.4, (double?)incidents.Single(incident => (int)incident!["number"]! == 3)!["bestSeconds"]);
        }

        public sealed class Data() : StoredData("release-27162d0e");
    }

    public sealed class Release0a269f56(Release0a269f56.Data stored)
        : StoredDataTests(stored, "0a269f56", "20261228-232238-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release0a269f56.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=448bfcb9e3861022be80af7894ef4c70; writes=448bfcb9.2.demo-clustera:23.demo-clusterb:1", order: "7FB2709A");

        public sealed class Data() : StoredData("release-0a269f56");
    }

    public sealed class Release13e716f4(Release13e716f4.Data stored)
        : StoredDataTests(stored, "13e716f4", "20261230-015338-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release13e716f4.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=b89fb01d2ca697ad4d1dd5cfbf5c2bf8; writes=b89fb01d.2.demo-clustera:24.demo-clusterb:1", order: "153635B8");

        public sealed class Data() : StoredData("release-13e716f4");
    }

    public sealed class ReleaseD92e77fa(ReleaseD92e77fa.Data stored)
        : StoredDataTests(stored, "d92e77fa", "20261230-223737-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<ReleaseD92e77fa.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=9aba7babfaacd50794772a8b54c8a3a6; "
                + "writes=9aba7bab.2.demo-clustera:25.demo-clustera!1-1798670277200.demo-clusterb:1.demo-clusterb!1-1798670284835",
            order: "B0BE857A");

        public sealed class Data() : StoredData("release-d92e77fa");
    }

    public sealed class Release06d4b7d5(Release06d4b7d5.Data stored)
        : StoredDataTests(stored, "06d4b7d5", "20261231-085752-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release06d4b7d5.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=8895a1ec45518ae60dab411a86121cc8; "
                + "writes=8895a1ec.2.demo-clustera:24.demo-clustera!1-1798707495865.demo-clusterb:1.demo-clusterb!1-1798707497660",
            order: "1F97452F");

        public sealed class Data() : StoredData("release-06d4b7d5");
    }

    public sealed class ReleaseE1d424cb(ReleaseE1d424cb.Data stored)
        : StoredDataTests(stored, "e1d424cb", "20270101-235708-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<ReleaseE1d424cb.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=698e71e6a85cf9c5fec784feab22b25d; "
                + "writes=698e71e6.2.demo-clustera:24.demo-clustera!1-1798847849174.demo-clusterb:1.demo-clusterb!1-1798847850597",
            order: "7ABFA649");

        public sealed class Data() : StoredData("release-e1d424cb");
    }

    public sealed class Release1d8fe27a(Release1d8fe27a.Data stored)
        : StoredDataTests(stored, "1d8fe27a", "20270102-121554-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release1d8fe27a.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=d82b041c3e303b294e813ad522f11ada; "
                + "writes=d82b041c.2.demo-clustera:24.demo-clustera!1-1798892175307.demo-clusterb:1.demo-clusterb!1-1798892184258",
            order: "541A0DAA");

        public sealed class Data() : StoredData("release-1d8fe27a");
    }

    public sealed class Release9035c89b(Release9035c89b.Data stored)
        : StoredDataTests(stored, "9035c89b", "20270103-093751-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release9035c89b.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=c2d4a2d0fbff152e6bf640ad89f182be; "
                + "writes=c2d4a2d0.2.demo-clustera:24.demo-clustera!1-1798969068015.demo-clusterb:1.demo-clusterb!1-1798969069323",
            order: "0F30A9FD");

        public sealed class Data() : StoredData("release-9035c89b");
    }

    public sealed class ReleaseEa5db309(ReleaseEa5db309.Data stored)
        : StoredDataTests(stored, "ea5db309", "20270104-032241-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<ReleaseEa5db309.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=5aad954d392070eda89ced42e108ee99; "
                + "writes=5aad954d.2.demo-clustera:24.demo-clustera!1-1799032991858.demo-clusterb:1.demo-clusterb!1-1799032993563",
            order: "33BA7377");

        [Fact]
        public Task RefreshRate_IsTakenAgain() => Until.SeenAsync(
            "the refresh rate", async () => (int)(await JsonAsync("/api/v1/audience/refresh"))["seconds"]!, seconds => seconds == 7);

        public sealed class Data() : StoredData("release-ea5db309");
    }

    public sealed class Release98f18e44(Release98f18e44.Data stored)
        : StoredDataTests(stored, "98f18e44", "20270104-163007-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release98f18e44.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=54b513c770cd69255c1c1e84d96ea016; writes=54b513c7.2.demo-clustera:25.demo-clustera!1-1799080183611.demo-clusterb:1",
            order: "08560A76");

        public sealed class Data() : StoredData("release-98f18e44");
    }

    public sealed class Release5646e619(Release5646e619.Data stored)
        : StoredDataTests(stored, "5646e619", "20270105-102048-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release5646e619.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=9e817757785633447b5c7dcdf95da84b; "
                + "writes=9e817757.2.demo-clustera:26.demo-clustera!1-1799144445386.demo-clusterb:1.demo-clusterb!1-1799144448506",
            order: "920AFA00");

        [Fact]
        public Task RefreshRate_IsTakenAgain() => Until.SeenAsync(
            "the refresh rate", async () => (int)(await JsonAsync("/api/v1/audience/refresh"))["seconds"]!, seconds => seconds == 7);

        public sealed class Data() : StoredData("release-5646e619");
    }

    public sealed class ReleaseA9cd9186(ReleaseA9cd9186.Data stored)
        : StoredDataTests(stored, "a9cd9186", "20270105-194122-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<ReleaseA9cd9186.Data>
    {
        /// <summary>The cookie lacks the times of its last writes, because its claims would expire a few days after them.</summary>
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=ed233694b3f78c17ecc324245159711f; "
                + "writes=ed233694.2.demo-clustera:26.demo-clustera!1-1799178063957.demo-clusterb:1.demo-clusterb!1-1799178076643",
            order: "DEB613EE");

        [Fact]
        public Task RefreshRate_IsTakenAgain() => Until.SeenAsync(
            "the refresh rate", async () => (int)(await JsonAsync("/api/v1/audience/refresh"))["seconds"]!, seconds => seconds == 7);

        public sealed class Data() : StoredData("release-a9cd9186");
    }

    public sealed class Release8bef635e(Release8bef635e.Data stored)
        : StoredDataTests(stored, "8bef635e", "20270107-232948-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release8bef635e.Data>
    {
        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=203f615729e9adc957f04158271c4e0b; writes=203f6157.2.demo-clustera:25.demo-clustera!1-1799364581712.demo-clusterb:1",
            order: "F5AD6EDE");

        [Fact]
        public Task RefreshRate_IsTakenAgain() => Until.SeenAsync(
            "the refresh rate", async () => (int)(await JsonAsync("/api/v1/audience/refresh"))["seconds"]!, seconds => seconds == 7);

        public sealed class Data() : StoredData("release-8bef635e");
    }

    public sealed class Release9d865843(Release9d865843.Data stored)
        : StoredDataTests(stored, "9d865843", "20270108-134247-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release9d865843.Data>
    {
        private const string Predictions =
            "pods decided timesOut: refused=1 timesOut=2 works=3; connections decided some: all=2 none=0 some=1";

        protected override string ReportEnding => "reset to the initial state";

        protected override string Operations =>
            "route:succeeded reset:succeeded repair:succeeded federate:succeeded break:succeeded story:succeeded";

        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=65b54cf8a12c56e65fc89070d12dfff0; writes=65b54cf8.2.demo-clustera:25.demo-clustera!1-1799415953310.demo-clusterb:1",
            order: "B764DEB6");

        [Fact]
        public Task RefreshRate_IsTakenAgain() => Until.SeenAsync(
            "the refresh rate", async () => (int)(await JsonAsync("/api/v1/audience/refresh"))["seconds"]!, seconds => seconds == 7);

        [Fact]
        public async Task Predictions_AreInTheTalkAndItsReport()
        {
            var talk = await JsonAsync("/api/v1/operations/story-1342ba0cf9bd");

            Assert.Equal((Predictions, Predictions), (DescribePredictions(talk["story"]!), DescribePredictions(await ReportAsync())));
        }

        [Fact]
        public Task Predictions_AreListedForTheAudience() => Until.SeenAsync(
            "the talk's predictions", async () => DescribePredictions(await JsonAsync("/api/v1/audience")), seen => seen == Predictions);

        public sealed class Data() : StoredData("release-9d865843");
    }

    public sealed class Release6691f739(Release6691f739.Data stored)
        : StoredDataTests(stored, "6691f739", "20270109-022304-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<Release6691f739.Data>
    {
        private const string Predictions =
            "pods decided timesOut: refused=2 timesOut=1 works=3; connections decided some: all=1 none=2 some=3";

        protected override string ReportEnding => "reset to the initial state";

        protected override string Operations =>
            "route:succeeded reset:succeeded repair:succeeded federate:succeeded break:succeeded story:succeeded "
            + "unfederate:succeeded repair:succeeded federate:succeeded break:succeeded";

        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=5b8e73df0b5942062587efcce5613ad9; "
                + "writes=5b8e73df.2.demo-clustera:26.demo-clustera!2-1799461471499.demo-clusterb:1.demo-clusterb!1-1799461479487",
            order: "10136934");

        [Fact]
        public Task RefreshRate_IsTakenAgain() => Until.SeenAsync(
            "the refresh rate", async () => (int)(await JsonAsync("/api/v1/audience/refresh"))["seconds"]!, seconds => seconds == 7);

        [Fact]
        public async Task Talk_HasItsSlidesAndPredictions_AsHasItsReport()
        {
            var talk = (await JsonAsync("/api/v1/operations/story-1e62bf4f8354"))["story"]!;

            Assert.Equal(
                ["ask-pods", "result-pods", "defaults", "timeout", "ask-connections", "one-connection", "result-connections", "hedging"],
                talk["seenSlides"]!.AsArray().Select(slide => $"{slide}"));
            Assert.Equal((Predictions, Predictions), (DescribePredictions(talk), DescribePredictions(await ReportAsync())));
        }

        [Fact]
        public Task Predictions_AreListedForTheAudience() => Until.SeenAsync(
            "the talk's predictions", async () => DescribePredictions(await JsonAsync("/api/v1/audience")), seen => seen == Predictions);

        public sealed class Data() : StoredData("release-6691f739");
    }

    public sealed class ReleaseF4ff6c91(ReleaseF4ff6c91.Data stored)
        : StoredDataTests(stored, "f4ff6c91", "20270110-142444-demo-clustera", "Breaking demo-clustera"),
            IClassFixture<ReleaseF4ff6c91.Data>
    {
        private const string Predictions =
            "pods decided timesOut: refused=1 timesOut=2 works=3; connections decided some: all=2 none=1 some=1";

        protected override string ReportEnding => "reset to the initial state";

        protected override string Operations =>
            "route:succeeded reset:succeeded repair:succeeded federate:succeeded break:succeeded story:succeeded";

        [Fact]
        public Task Cart_HasItsItemsOrderAndWrites_AndIgnoresAResend() => AssertCartAsync(
            "cart=2dc799682df6b8b0ef348febe5c96ad9; "
                + "writes=2dc79968.2.demo-clustera:26.demo-clustera!1-1799591125793.demo-clusterb:1.demo-clusterb!1-1799591130500",
            order: "51479588");

        [Fact]
        public Task RefreshRate_IsTakenAgain() => Until.SeenAsync(
            "the refresh rate", async () => (int)(await JsonAsync("/api/v1/audience/refresh"))["seconds"]!, seconds => seconds == 7);

        [Fact]
        public async Task Talk_HasItsLastSlideAndPredictions_AsHasItsReport()
        {
            var talk = (await JsonAsync("/api/v1/operations/story-c75f56ca9060"))["story"]!;

            Assert.Equal("hedging", $"{talk["seenSlides"]!.AsArray()[^1]}");
            Assert.Equal((Predictions, Predictions), (DescribePredictions(talk), DescribePredictions(await ReportAsync())));
        }

        public sealed class Data() : StoredData("release-f4ff6c91");
    }

    /// <summary>Only a team's lab shows the progress in that folder.</summary>
    public sealed class Release6691f739AsATeam(Release6691f739AsATeam.Data stored) : IClassFixture<Release6691f739AsATeam.Data>
    {
        [Fact]
        public async Task Progress_HasItsStepsOutageAndPredictions()
        {
            var ct = TestContext.Current.CancellationToken;
            var progress = (await stored.Program.Http.GetFromJsonAsync<JsonNode>("/api/v1/progress", ct))!;

            var done = progress["steps"]!.AsArray().Where(step => (bool)step!["isDone"]!)
                .Select(step => $"{step!["id"]} {step["seconds"]}");
            Assert.Equal(["connect 38.5", "stake 1.5", "break 3", "watch 11", "failOver 18", "repair 2.6", "reset 0.4"], done);
            var outage = progress["outage"]!;
            Assert.Equal("20270109-022123-demo-clustera repaired 14", $"{outage["report"]} {outage["status"]} {outage["downtimeSeconds"]}");
            Assert.Equal(
                "pods decided timesOut: refused=0 timesOut=1 works=1; connections decided some: all=2 none=0 some=0",
                DescribePredictions(progress));
        }

        public sealed class Data() : StoredData("release-6691f739", "--Workshop:Team=team-1");
    }
}
