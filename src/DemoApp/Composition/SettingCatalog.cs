using DemoApp.Auth;
using DemoApp.Auth.Issuer;
using DemoApp.Auth.Keys;
using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports;
using DemoApp.Features.Shop;
using DemoApp.Features.Stage;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Draining;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using DemoApp.Redis;

namespace DemoApp.Composition;

/// <summary>All of DemoApp's settings. The command line and the settings files may name only these, and the framework's.</summary>
internal static class SettingCatalog
{
    public static IReadOnlyList<Setting> All { get; } =
    [
        .. Setting.Of<AudienceOptions>("Audience"),
        .. Setting.Of<DataProtectionKeyOptions>("DataProtection"),
        .. Setting.Of<DrainOptions>("Hosting"),
        .. Setting.Of<IssuerOptions>(IssuerOptions.Section),
        .. Setting.Of<LabOptions>("Lab"),
        .. Setting.Of<OperationOptions>("Operations"),
        .. Setting.Of<PathBaseOptions>("Hosting"),
        .. Setting.Of<PresenterOptions>("Presenter"),
        .. Setting.Of<RateLimitOptions>("Limits"),
        .. Setting.Of<ReportOptions>("Report"),
        .. Setting.Of<ShopOptions>("Shop"),
        .. Setting.Of<StageOptions>("Stage"),
        .. Setting.Of<CauseOptions>("Story"),
        .. Setting.Of<TestdbOptions>("Testdb"),
        .. Setting.Of<WorkshopOptions>(WorkshopOptions.Section),

        // These are read by key, and have no options class.
        new("Urls"), new("Kestrel:Certificates:Default:Path"), new("Telemetry:Otlp"),
        new("ForwardedHeaders:KnownNetworks", IsList: true), new("ForwardedHeaders:KnownProxies", IsList: true),
        .. ((string[])
        [
            "Name", "Testdb", "Context", "Kubeconfig", "Namespace", "Rec", "Federated", "ShopUrl", "ReplicationAddress", "Redb", "Database",
            "Service", "TestdbUserFile", "TestdbPasswordFile", "TestdbCaFile", "TestdbCertificateFile", "TestdbKeyFile", "TestdbNodes",
            "Discover", "PortForward", "ActiveActive", "Kubernetes",
        ]).Select(key => new Setting($"Clusters:0:{key}")),
    ];
}
