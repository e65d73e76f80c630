using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform;

namespace DemoApp.Commands;

/// <summary>The texts that <c>demoapp drill</c> prints.</summary>
internal static class DrillText
{
    private const string KubectlMissing = "kubectl is not on your PATH. Get it from https://kubernetes.io/docs/tasks/tools/";

    /// <param name="best">The best time in seconds for each solved incident.</param>
    public static string List(IReadOnlyDictionary<int, double> best) => string.Join(
        Environment.NewLine,
        Incidents.All.Select(incident => $"{incident.Number}  {incident.Title,-26}"
            + (best.TryGetValue(incident.Number, out var seconds) ? $"best time {Wording.Elapsed(seconds)}" : "not solved yet")));

    /// <summary>Returns the page from the on-call phone.</summary>
    /// <param name="searchPath">The value of PATH.</param>
    public static string Page(DrillView drill, StartBanner banner, string? searchPath)
    {
        var contexts = banner.Target.Clusters.Select(cluster => cluster.Name).ToArray();
        var page = banner.LinkToken is null ? "drill" : $"admin/sign-in?token={banner.LinkToken}&page=drill";
        string[] kubectlHint = HasKubectl(searchPath) ? [] : [banner.Row("", KubectlMissing)];
        string[] passcode = banner.Passcode is null ? [] : [banner.Row("Passcode", banner.Passcode)];
        string[] lines =
        [
            "",
            $"ALERT  {drill.Symptom}",
            "",
            "You are on call. Open another terminal, find the fault with kubectl, and fix it.",
            "The drill is solved once every check below stays [ok].",
            "",
            banner.Row("Drill", $"{banner.Address}/{page}   (clock, hints and debrief)"),
            .. banner.GetKubeconfigRows(),
            banner.Row("", $"kubectl --context {contexts[0]} get pods   (contexts: {string.Join(", ", contexts)})"),
            .. kubectlHint,
            .. contexts.Select((name, index) => banner.Row(index == 0 ? "Shops" : "", $"{banner.Address}/sites/{name}")),
            banner.Row("Stage", $"{banner.Address}/stage   (for a class)"),
            .. passcode,
            .. banner.Notes,
            "",
            "Press Ctrl-C to stop everything. The drill resumes at the next start.",
            "",
        ];
        return string.Join(Environment.NewLine, lines.Select(line => $"  {line}".TrimEnd()));
    }

    /// <summary>Returns a line for a new status, and one for each shop whose checks have changed.</summary>
    /// <param name="shown">The drill as the terminal last showed it.</param>
    public static IEnumerable<string> Changes(DrillRecord? shown, DrillRecord drill, string address, DateTimeOffset now)
    {
        if (shown?.Id != drill.Id || shown.Status != drill.Status)
        {
            shown = null;
            yield return Status(drill, address);
        }
        if (drill.Status != DrillStatus.Running)
        {
            yield break;
        }

        var clock = ClockText.Format(drill.SecondsAt(now));
        foreach (var shop in drill.Conditions.GroupBy(condition => condition.Cluster))
        {
            if (shop.Except(shown?.Conditions ?? []).Any())
            {
                var checks = shop.Select(condition => $"{Symbol(condition.Met)} {condition.Text,-19}");
                yield return $"{clock,6}  {shop.Key}  {string.Join(' ', checks)}".TrimEnd();
            }
        }
    }

    /// <summary>The symbols are ASCII, because a Windows console may lack others.</summary>
    private static string Symbol(bool? met) => met switch
    {
        true => "[ok]",
        false => "[NO]",
        null => "[--]",
    };

    private static string Status(DrillRecord drill, string address) => drill.Status switch
    {
        DrillStatus.Preparing => "Preparing a drill.",
        DrillStatus.Running => $"ALERT  {drill.Script.Symptom} See {address}/drill",
        DrillStatus.Solved when !drill.AllDamage.IsEmpty => $"The shops work again, but your fix did damage. See {address}/drill",
        DrillStatus.Solved => $"Solved in {Wording.Elapsed(drill.SecondsAt(default))}. The debrief is at {address}/drill",
        DrillStatus.Failed => $"The drill could not run. See {address}/drill",
        _ => $"The drill has ended. See {address}/drill",
    };

    private static bool HasKubectl(string? searchPath) => (searchPath ?? "").Split(Path.PathSeparator)
        .Any(folder => File.Exists(Path.Combine(folder, OperatingSystem.IsWindows() ? "kubectl.exe" : "kubectl")));
}
