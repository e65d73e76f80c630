using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Features.Reports;

public sealed partial class ReportDownloadTests(ApplicationWithHistory history) : IClassFixture<ApplicationWithHistory>
{
    private const string Id = ApplicationWithHistory.ReportId;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Links_OfThePage_EachDownloadAFile()
    {
        using var client = history.Program.Client();
        var page = await client.GetStringAsync(new Uri($"/report/{Id}", UriKind.Relative), Ct);

        List<string> files = [];
        foreach (var link in ApiLink().Matches(page).Select(match => match.Groups["path"].Value))
        {
            using var response = await client.GetAsync(new Uri(link, UriKind.Relative), Ct);
            files.Add($"{response.Content.Headers.ContentDisposition}");
        }

        string[] extensions = ["md", "html", "json", "xlsx", "csv"];
        Assert.Equal(extensions.Select(extension => $"attachment; filename=\"report-{Id}.{extension}\""), files);
    }

    [Fact]
    public async Task Html_NeedsNothingOfTheServer_AndItsPolicyAllowsItsStyles()
    {
        using var client = history.Program.Client();
        using var response = await client.GetAsync(new Uri($"/api/v1/reports/{Id}?format=html", UriKind.Relative), Ct);
        var html = await response.Content.ReadAsStringAsync(Ct);

        var styles = html.Split(["<style>", "</style>"], StringSplitOptions.None)[1];
        var hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(styles)));
        Assert.DoesNotMatch(@"href=|src=|url\(|@import|<script", html);
        Assert.Contains(".report-lead", styles, StringComparison.Ordinal);
        var policy = response.Headers.GetValues("Content-Security-Policy").Single();
        Assert.Contains($"style-src 'sha256-{hash}';", policy, StringComparison.Ordinal);
    }

    [GeneratedRegex("href=\"(?<path>/api/[^\"]+)\"")]
    private static partial Regex ApiLink();
}
