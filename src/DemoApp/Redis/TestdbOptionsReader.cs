using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace DemoApp.Redis;

/// <summary>
/// Configuration → options. Collects every mistake before it complains, each naming its key, the value and what is allowed.
/// </summary>
internal static class TestdbOptionsReader
{
    public static TestdbOptions Read(IConfiguration configuration)
    {
        var mistakes = new List<string>();
        var defaults = new TestdbOptions { Sites = [] };
        var section = configuration.GetSection("Testdb");
        var options = new TestdbOptions
        {
            Sites = SitesReader.Read(configuration.GetSection("Clusters"), mistakes),
            Deadline = Duration(section, "Deadline", defaults.Deadline, mistakes),
            ProbeInterval = Duration(section, "ProbeInterval", defaults.ProbeInterval, mistakes),
            QuietProbeInterval = Duration(section, "QuietProbeInterval", defaults.QuietProbeInterval, mistakes),
            QuietAfter = Duration(section, "QuietAfter", defaults.QuietAfter, mistakes),
            ProbeLimit = Duration(section, "ProbeLimit", defaults.ProbeLimit, mistakes),
            RetryInterval = Duration(section, "RetryInterval", defaults.RetryInterval, mistakes),
            HedgeAfter = Duration(section, "HedgeAfter", defaults.HedgeAfter, mistakes),
            FailbackAfter = Duration(section, "FailbackAfter", defaults.FailbackAfter, mistakes),
            FailbackLag = Duration(section, "FailbackLag", defaults.FailbackLag, mistakes),
            EndpointProbeInterval = Duration(section, "EndpointProbeInterval", defaults.EndpointProbeInterval, mistakes),
            QuietEndpointProbeInterval = Duration(section, "QuietEndpointProbeInterval", defaults.QuietEndpointProbeInterval, mistakes),
        };
        return mistakes.Count == 0 ? options : throw new OptionsValidationException("Testdb", typeof(TestdbOptions), mistakes);
    }

    private static TimeSpan Duration(IConfigurationSection section, string key, TimeSpan fallback, List<string> mistakes)
    {
        if (section[key] is not { Length: > 0 } text)
        {
            return fallback;
        }
        if (TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var value) && value >= TimeSpan.FromMilliseconds(10)
            && value <= TimeSpan.FromMinutes(1))
        {
            return value;
        }
        mistakes.Add($"{section.Path}:{key} is '{text}'. Use a time from 00:00:00.010 to 00:01:00, such as {fallback:c}.");
        return fallback;
    }
}
