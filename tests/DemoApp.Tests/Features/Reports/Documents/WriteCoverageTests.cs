using System.Net.Http.Json;
using DemoApp.Features.Audience;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Features.Reports.Runs;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

/// <summary>A report says that no write was lost only if a client has asked for its writes again.</summary>
public sealed class WriteCoverageTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Anna and Ben each write before the break at second 3. The database stops at second 5.</summary>
    /// <param name="clients">Who asks again, at that second.</param>
    [Theory]
    [InlineData("", 6, null, "the earlier writes were not checked, because no client asked again.")]
    [InlineData("anna ben", 4, null, "the acknowledged writes were not checked, because no client asked again.")]
    [InlineData("anna", 6, 0L, "no acknowledged write was lost. 2 of 3 writes were checked.")]
    [InlineData("anna ben", 6, 0L, "no acknowledged write was lost.")]
    public void Write_IsChecked_WhenItsClientAsksAgainAfterTheDatabaseHasStopped(string clients, int second, long? lost, string sentence)
    {
        var clock = new FakeTimeProvider(RunPlay.Zero.AddSeconds(second));
        var roster = new AttendeeRoster(new(), clock);
        var audience = new AudienceView(roster, clock);
        var (runs, clusters) = (Create<RunBook>(audience), new Dictionary<string, ClusterDiagnosis>());
        roster.Acknowledge(roster.Meet("anna"), "a", 1);
        roster.Acknowledge(roster.Meet("ben"), "a", 1);
        foreach (var line in (string[])["0 see a b", "3 start break a", "5 see a!silent b"])
        {
            runs.Step(RunPlay.Input(line.Split(' '), clusters), []);
        }
        foreach (var attendee in clients.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(roster.Meet))
        {
            roster.See(attendee, new("a", "a", Own: true, Writes: 2, Here: 2) { IsCheck = true });
            roster.Acknowledge(attendee, "a", 2);
        }

        var page = runs.Current!;
        var built = Create<ReportBuilder>(audience).Build(page, new(page.Run, RunPlay.Zero.AddSeconds(8), EndReason.Healthy));
        var report = ReportJson.Read(ReportJson.Write(built), "test");

        Assert.Equal(lost, ReportFigures.Measure(report)!.WritesLost);
        Assert.EndsWith($"; {sentence}", ReportHeadline.Sentence(report), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cart_IsChecked_ByTheNextPageOfItsClient_ButNotByTheConsolesFrame()
    {
        var audience = program.Services.GetRequiredService<AudienceView>();
        using var client = new HttpClient { BaseAddress = program.Address };
        var cart = new Uri("/api/v1/sites/demo-clustera/cart", UriKind.Relative);
        using var filled = await client.PostAsJsonAsync(cart, new { product = "mug", quantity = 2 }, Ct);
        Assert.Equal(0, audience.CountChecked(since: default).Total);

        await client.GetStringAsync(new Uri("/?framed", UriKind.Relative), Ct);
        Assert.Equal(0, audience.CountChecked(since: default).Total);

        await client.GetStringAsync(new Uri("/", UriKind.Relative), Ct);
        Assert.Equal(3, audience.CountChecked(since: default).Total);
    }

    [Fact]
    public async Task Formats_WithoutACheck_HaveNoCountOfLostWrites()
    {
        var report = Samples.Visited("500 ok") with { Writes = new(2, 0, 0, 0) { Total = 3 }, WriteCoverage = new(3, Checked: 0) };

        Assert.Equal(
            [
                "writes,,,,acknowledged,2,", "writes,,,,not here at the end,not seen,", "writes,,,,came late,not seen,",
                "writes,,,,lost,not seen,", "writes,,,,unchecked,3,", "writes,,,,acknowledged earlier,1,",
                "headline,,,demo-clustera,writesLost,,",
            ],
            CsvReport.Of(report).Split("\r\n").Where(row => row.Contains("writes", StringComparison.Ordinal)));
        Assert.Contains(
            "| Acknowledged writes lost | no client asked again | not checked |", MarkdownReport.Of(report), StringComparison.Ordinal);
        Assert.Contains("<dd class=\"figure soft\">not checked</dd>", await Samples.HtmlAsync(report), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 0, 0, 0, "Acknowledged writes lost | attendees' writes, at the end of the run; 9 of 12 checked | 0")]
    [InlineData(0, 5, 0, 5, "Writes lost or missing | 0 lost, 5 still missing; 9 of 12 checked | 5")]
    [InlineData(1, 2, 4, 7, "Writes lost or missing | 1 lost, 6 still missing; 9 of 12 checked | 7")]
    [InlineData(3, 0, 0, 3, "Acknowledged writes lost | attendees' writes, at the end of the run; 9 of 12 checked | 3")]
    public void Headline_CountsEveryWriteThatIsNotThere_AndTheFormatsTellThemApart(
        int lost, int notHere, int uncounted, long writesLost, string figure)
    {
        var report = Samples.Visited("500 ok") with
        {
            Writes = new(12, notHere, 0, lost) { Total = 12, Uncounted = uncounted },
            WriteCoverage = new(12, Checked: 9),
        };

        var csv = CsvReport.Of(report).Split("\r\n");
        Assert.Equal(writesLost, ReportFigures.Measure(report)!.WritesLost);
        Assert.Contains($"headline,,,demo-clustera,writesLost,{writesLost},", csv);
        Assert.Contains($"writes,,,,lost,{lost},", csv);
        Assert.Contains($"writes,,,,not here at the end,{notHere},", csv);
        Assert.Contains($"| {figure} |", MarkdownReport.Of(report), StringComparison.Ordinal);
    }

    private T Create<T>(params object[] arguments) => ActivatorUtilities.CreateInstance<T>(program.Services, arguments);
}
