using DemoApp.Auth;
using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Sites;
using DemoApp.Features.Stage;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using Microsoft.AspNetCore.Hosting.Server;

namespace DemoApp.Commands;

/// <summary>The text that the program prints once the shop is ready. Scripts parse its lines with Passcode, redis-cli and Ctrl-C.</summary>
/// <param name="Address">The program's address on this machine, without a trailing slash.</param>
internal sealed record StartBanner(string Address, Target Target)
{
    private const int MinLabelWidth = 12;

    /// <summary>The token of the one-time sign-in link; null if the link must not be printed.</summary>
    public string? LinkToken { get; init; }

    /// <summary>Null if the user chose the passcode.</summary>
    public string? Passcode { get; init; }

    /// <summary>The addresses for phones, starting with the one in the stage's QR code.</summary>
    public IReadOnlyList<string> Phones { get; init; } = [];

    /// <summary>The settings files that were read.</summary>
    public IReadOnlyList<string> SettingsFiles { get; init; } = [];

    /// <summary>Where the user's settings file belongs. Null if it exists.</summary>
    public string? MissingSettingsFile { get; init; }

    /// <summary>Remarks on environment variables that were ignored, and on what follows from a setting.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Says why a database does not serve, and what to do.</summary>
    public string[] Broken { get; init; } = [];

    /// <summary>Null on real clusters.</summary>
    public LabAddresses? Lab { get; init; }

    /// <summary>The local end of each cluster's port-forward.</summary>
    public IReadOnlyDictionary<string, string>? Tunnels { get; init; }

    public bool IsWindows { get; init; } = OperatingSystem.IsWindows();

    public string GetText()
    {
        string[][] paragraphs =
        [
            GetStartRows(),
            [.. GetOverview(), .. GetKubeconfigRows(), .. GetSettingsRows()],
            .. Target.Clusters.Select(cluster => GetClusterRows(cluster).ToArray()),
            Lab is null ? [] : GetRestApiRows(Lab),
            [.. GetRealTargetNotes(), .. Notes],
            Broken,
            ["Press Ctrl-C to stop everything."],
        ];
        var lines = paragraphs.Where(paragraph => paragraph.Length > 0)
            .SelectMany(paragraph => paragraph.Select(line => $"  {line}").Prepend(""));
        return QuotedText.Unwrap(string.Join(Environment.NewLine, lines.Append("")));
    }

    public static StartBanner Create(WebApplication app, StartOptions start)
    {
        var services = app.Services;
        var presenter = services.GetRequiredService<PresenterOptions>();
        var isLocal = app.Urls.All(url => Uri.TryCreate(url, UriKind.Absolute, out var uri) && uri.IsLoopback);
        // A browser cannot open a wildcard address.
        var address = (app.Urls.FirstOrDefault() ?? "").Replace("//[::]:", "//localhost:", StringComparison.Ordinal)
            .Replace("//0.0.0.0:", "//localhost:", StringComparison.Ordinal);
        var target = services.GetRequiredService<Target>();
        var isInDrill = services.GetRequiredService<DrillService>().Current.Status is DrillStatus.Preparing or DrillStatus.Running;
        var observed = services.GetRequiredService<ObservedStates>().Current;
        var refusedWrite = services.GetRequiredService<TestdbSites>().Home.RefusedAtStart;
        // On a server the output goes to a log that others read, and whoever set the passcode there needs no link.
        var showsLink = !presenter.IsOwn || isLocal;
        return new(address, target)
        {
            // The reason would give a drill's answer away.
            Broken = isInDrill ? [] : BrokenClusters.DescribeAtStart(observed, refusedWrite),
            LinkToken = showsLink ? services.GetRequiredService<PresenterKeys>().LinkToken : null,
            Passcode = presenter.IsOwn ? null : presenter.Passcode,
            Phones = HostNetwork.GetRoomAddresses(
                services.GetRequiredService<IServer>(), services.GetRequiredService<StageOptions>(), start.Room),
            Lab = services.GetService<LabAddresses>(),
            Tunnels = services.GetRequiredService<DatabaseTunnels>().SocketPaths,
            SettingsFiles = [.. SettingsFile.GetPaths(app.Configuration)],
            MissingSettingsFile = File.Exists(start.Folders.Settings) ? null : start.Folders.Settings,
            Notes =
            [
                .. IgnoredVariables.Describe(app.Configuration, SettingCatalog.All),
                .. services.GetServices<SettingNote>().Select(note => note.Text),
            ],
        };
    }

    /// <returns>Null if the setting has no port.</returns>
    private static string? GetRedisCliCommand(string setting)
    {
        // The setting may contain a password, so only its host and port are printed.
        var address = new RedisAddress(setting);
        if (address.FindHostAndPort() is not var (host, port))
        {
            return null;
        }
        string[] hostOption = host == "127.0.0.1" ? [] : ["-h", host];
        string[] tls = address.UsesTls() ? ["--tls"] : [];
        return ShellCommand.Of(["redis-cli", .. hostOption, "-p", $"{port}", .. tls]);
    }

    private string[] GetStartRows()
    {
        if (LinkToken is null)
        {
            return ["Start here: open the console and sign in.", Row("Console", $"{Address}/admin")];
        }
        return
        [
            "Start here: this link signs you in and opens the console.",
            Row("Presenter", $"{Address}/admin/sign-in?token={LinkToken}   (works once)"),
        ];
    }

    private IEnumerable<string> GetRealTargetNotes()
    {
        if (Target.Kind == TargetKind.Redis)
        {
            yield return "REAL: the shop writes to your Redis. Stop that server to see 500, or pause it to see 504.";
        }
        else if (Target.Kind == TargetKind.Clusters)
        {
            yield return "REAL: these are your own clusters. A break deletes their database pods.";
            foreach (var cluster in Target.Clusters)
            {
                yield return cluster.NamespaceWarning ?? $"DemoApp works in namespace {cluster.NamespaceOrDefault} of {cluster.Name}.";
            }
        }
        if (Target is { CanFailOver: true, Clusters: [{ UsesPortForward: true, Federated: null }, ..] })
        {
            yield return "The failover uses the route group, because a port-forward cannot pass through a federated Service.";
        }
    }

    private IEnumerable<string> GetOverview()
    {
        yield return Row("Stage", $"{Address}/stage   (for the projector)");
        yield return Row("Shop", $"{Address}/");
        if (LinkToken is not null)
        {
            yield return Row("Console", $"{Address}/admin");
        }
        yield return Row("HTTP API", $"{Address}/swagger   (for scripts)");
        if (Phones.Count > 0)
        {
            yield return Row("Phones", Phones[0]);
        }
        foreach (var other in Phones.Skip(1))
        {
            yield return Row("", $"if they are on another network, restart with --{RoomAddress.Setting}={other}");
        }
        if (Passcode is not null)
        {
            yield return Row("Passcode", Passcode);
        }
    }

    public IEnumerable<string> GetKubeconfigRows()
    {
        if (Target.Clusters is [{ Kubeconfig: { } path }, ..])
        {
            yield return Row("kubectl", ShellCommand.SetKubeconfig(path, IsWindows));
        }
    }

    private IEnumerable<string> GetSettingsRows()
    {
        var lines = SettingsFiles.ToList();
        if (MissingSettingsFile is not null)
        {
            lines.Add($"put your own in {MissingSettingsFile}");
        }
        return lines.Select((line, index) => Row(index == 0 ? "Settings" : "", line));
    }

    private IEnumerable<string> GetClusterRows(ClusterSettings cluster)
    {
        var name = cluster.Name ?? "";
        yield return Row(name, $"{Address}/sites/{name}");
        if (Tunnels?.GetValueOrDefault(name) is { } socket)
        {
            // On Windows, redis-cli cannot connect to a Unix socket.
            var command = IsWindows ? "" : $"{ShellCommand.Of("redis-cli", "-s", socket)}   ";
            yield return Row("", $"{command}(port-forward to {cluster.ServiceOrDefault})");
        }
        else if (GetRedisCliCommand(SiteSettings.AddressOf(cluster)) is { } redisCli)
        {
            yield return Row("", redisCli);
        }
        if (Target.HasKubernetes)
        {
            string[] context = cluster.Context is null ? [] : ["--context", cluster.Context];
            yield return Row("", ShellCommand.Of(["kubectl", .. context, "get", "rec", "-n", cluster.NamespaceOrDefault, "-w"]));
        }
    }

    private string[] GetRestApiRows(LabAddresses lab)
    {
        var urls = lab.Clusters.Select(cluster => cluster.RestApi.GetLeftPart(UriPartial.Authority));
        var (user, password) = (LabAddresses.InitialRestApiUser, LabAddresses.InitialRestApiPassword);
        return
        [
            Row("Redis REST API", $"{string.Join(", ", urls)}   (simulated, for the health checks of Redis clients)"),
            Row("", $"user {user}, password {password}, unless you change the rec's Secret"),
            Row("", $"CA certificate {lab.CaFile}"),
        ];
    }

    public string Row(string label, string text)
    {
        var labelWidth = Target.Clusters.Select(cluster => (cluster.Name?.Length ?? 0) + 2).Append(MinLabelWidth).Max();
        return $"{label} ".PadRight(labelWidth) + text;
    }
}
