using System.Globalization;
using DemoApp.Composition;
using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports;
using DemoApp.Features.Shop;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>docs/settings.md has a row for each setting of these sections, with its default.</summary>
public sealed class SettingsTests
{
    private static readonly string[][] Rows =
        [.. File.ReadLines(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "docs", "settings.md")).Where(line => line.StartsWith('|')).Select(line => line.Split('|'))];

    public static TheoryData<string, object> Sections => new()
    {
        { "Lab", new LabOptions() },
        { "Testdb", new TestdbOptions { Sites = [] } },
        { "Shop", new ShopOptions() },
        { "Audience", new AudienceOptions() },
        { "Operations", new OperationOptions() },
        { "Report", new ReportOptions { Directory = "reports", Mode = "lab" } },
    };

    [Theory]
    [MemberData(nameof(Sections), DisableDiscoveryEnumeration = true)]
    public void Settings_OfASection_AreDocumentedWithTheirDefaults(string section, object defaults)
    {
        // Sites come from the section Clusters; the mode is the program's own.
        var settings = defaults.GetType().GetProperties().Where(property => property.CanWrite && property.Name is not ("Sites" or "Mode")).ToArray();
        Assert.NotEmpty(settings);
        foreach (var setting in settings)
        {
            var row = Assert.Single(Rows, cells => cells[1].Contains($"`{section}:{setting.Name}`", StringComparison.Ordinal));
            if (setting.GetValue(defaults) is { } value)
            {
                Assert.Contains(Text(value), row[2], StringComparison.OrdinalIgnoreCase);
            }
            else
            {
                // Such a setting is off, or gets its value at the start.
                Assert.Matches(@"^ (none|detected|\d+, or a free port)", row[2]);
            }
        }
    }

    [Fact]
    public void Manual_AndCatalog_NameTheSameSettings()
    {
        var documented = Rows.Where(cells => cells[1].StartsWith(" `", StringComparison.Ordinal)).Select(cells => cells[1].Trim(' ', '`'));

        Assert.Equal(documented.Order(), SettingCatalog.All.Select(setting => setting.Name).Order());
    }

    private static string Text(object value) => value switch
    {
        long bytes => $"{bytes >> 20}MB",
        TimeSpan time => DurationText.Format(time),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };
}
