using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Databases;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace DemoApp.Lab.Hosting;

/// <summary>Binds and validates section <c>Lab</c>. Each failure names the setting, its value and what is allowed.</summary>
internal sealed partial class LabOptionsSetup(IConfigurationSection section, string contentRoot)
    : IConfigureOptions<LabOptions>, IValidateOptions<LabOptions>
{
    private const int MaxPasswordLength = 512;

    private readonly HashSet<string> unconvertible = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Creates the options without a service provider, because the lab's addresses are needed before the host is built.</summary>
    /// <param name="configuration">The whole configuration.</param>
    /// <param name="contentRoot">The folder that relative paths start from.</param>
    /// <exception cref="OptionsValidationException">Has one failure for each invalid setting.</exception>
    public static LabOptions Create(IConfiguration configuration, string contentRoot)
    {
        var setup = new LabOptionsSetup(configuration.GetSection("Lab"), contentRoot);
        return new OptionsFactory<LabOptions>([setup], [], [setup]).Create(Options.DefaultName);
    }

    public void Configure(LabOptions options)
    {
        // The binder stops at the first value that it cannot convert. Binding one setting at a time finds all of them.
        foreach (var setting in section.GetChildren().Where(setting => setting.Value is not null))
        {
            try
            {
                new ConfigurationBuilder().AddInMemoryCollection([new(setting.Key, setting.Value)]).Build().Bind(options);
            }
            catch (InvalidOperationException)
            {
                unconvertible.Add(setting.Key);
            }
        }

        options.TestdbMemory = options.TestdbMemory is null ? null : NormalizeSize(options.TestdbMemory);
        options.ObjectMemory = NormalizeSize(options.ObjectMemory);
        options.DataDirectory = Resolve(options.DataDirectory);
        options.Kubeconfig = string.IsNullOrEmpty(options.Kubeconfig) ? null : Resolve(options.Kubeconfig);
        options.NodeAddress = string.IsNullOrEmpty(options.NodeAddress) ? null : options.NodeAddress;
        options.TestdbPassword = string.IsNullOrEmpty(options.TestdbPassword) ? null : options.TestdbPassword;
    }

    public ValidateOptionsResult Validate(string? name, LabOptions options)
    {
        var failures = new List<string>();
        var clusters = Check(nameof(options.Clusters), options.Clusters is >= 2 and <= LabOptions.MaxClusters, "a whole number from 2 to 8")
            ? options.Clusters
            : new LabOptions().Clusters;
        Check(nameof(options.Pace), options.Pace is >= 0.01 and <= 10, "a number from 0.01 to 10");
        Check(nameof(options.DataDirectory), IsPath(options.DataDirectory), "a folder");
        Check(nameof(options.Reset), true, "true or false");
        Check(nameof(options.Bootstrap), true, "true or false");
        Check(nameof(options.TestdbMemory), options.TestdbMemory is null || IsSize(options.TestdbMemory), MemorySize.Allowed);
        Check(nameof(options.ObjectMemory), IsSize(options.ObjectMemory), MemorySize.Allowed);
        Check(nameof(options.NodeAddress), options.NodeAddress is null || IsHost(options.NodeAddress), "an IP address of this machine");
        // The lab's own clusters start from an image that has testdb. Linkerd would name the federated Service after the database.
        Check(
            nameof(options.DatabaseName),
            options.DatabaseName == LabNames.Database || (options.Kubeconfig is not null && options.Federation != LabFederation.Linkerd
                && GivenKubeconfig.IsName(options.DatabaseName)),
            "testdb. Another name (a-z, 0-9 and '-') needs Lab:Kubeconfig and a Lab:Federation other than linkerd");
        // The binder also takes numbers and lists for an enum: "mcs,cilium" would mean Linkerd.
        Check(
            nameof(options.Federation), section[nameof(options.Federation)]?.All(char.IsLetter) ?? true,
            "calico, mcs, cilium, linkerd or none");
        Check(nameof(options.TestdbSlots), section[nameof(options.TestdbSlots)]?.All(char.IsLetter) ?? true, "any or strict");
        CheckPort(nameof(options.KubernetesPort), options.KubernetesPort, clusters - 1);
        CheckPort(nameof(options.TestdbPort), options.TestdbPort, (LabPorts.TestdbStep * (clusters - 1)) + 1);
        CheckPort(nameof(options.RestApiPort), options.RestApiPort ?? 0, clusters - 1);
        if (Check(nameof(options.TestdbAddress), IsIPv4(options.TestdbAddress), "an IPv4 address of this machine, or 0.0.0.0 for all")
            && !IPAddress.IsLoopback(IPAddress.Parse(options.TestdbAddress)) && options.TestdbPassword is null)
        {
            failures.Add(
                $"{section.Path}:TestdbAddress is '{options.TestdbAddress}', which other machines can reach, and testdb has no password. "
                + $"Set {section.Path}:TestdbPassword (in the environment: {section.Path}__TestdbPassword).");
        }

        if (options.TestdbPassword?.Length > MaxPasswordLength)
        {
            failures.Add($"{section.Path}:TestdbPassword is too long. Use at most {MaxPasswordLength} characters.");
        }

        if (options.Kubeconfig is { } kubeconfig && Check(nameof(options.Kubeconfig), IsPath(kubeconfig), "a file"))
        {
            _ = GivenKubeconfig.Read(kubeconfig, clusters, failures);
        }

        return failures.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(failures);

        // The ports of the other clusters lie above the first one's.
        void CheckPort(string key, int port, int portsAbove)
        {
            var max = IPEndPoint.MaxPort - portsAbove;
            Check(key, port >= 0 && port <= max, $"a port from 1 to {max}, or 0 for free ports");
        }

        bool Check(string key, bool isValid, string allowed)
        {
            if (isValid && !unconvertible.Contains(key))
            {
                return true;
            }

            failures.Add($"{section.Path}:{key} is '{section[key]}'. Use {allowed}.");
            return false;
        }
    }

    private static bool IsSize(string text) => MemorySize.Parse(text) is not null;

    private static string NormalizeSize(string text) => SizeUnit().Replace(text.Trim(), unit => $"{unit.Groups[1]}B".ToUpperInvariant());

    /// <summary>Matches the units of Kubernetes and Redis (512Mi, 512MiB, 512m), which all count as Redis Enterprise's 512MB.</summary>
    [GeneratedRegex(" ?([kmg])i?b?$", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SizeUnit();

    private static bool IsPath(string text) => !string.IsNullOrWhiteSpace(text) && !text.Contains('\0');

    private static bool IsHost(string text) =>
        IPAddress.TryParse(text, out var address) && !address.Equals(IPAddress.Any) && !address.Equals(IPAddress.IPv6Any);

    /// <summary>The parser also takes short forms: "0" would mean all addresses.</summary>
    private static bool IsIPv4(string text) =>
        IPAddress.TryParse(text, out var address) && address.AddressFamily == AddressFamily.InterNetwork && $"{address}" == text;

    private string Resolve(string path) => IsPath(path) ? Path.GetFullPath(path, contentRoot) : path;
}
