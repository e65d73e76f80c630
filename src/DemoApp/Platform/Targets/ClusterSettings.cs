using System.Net;

namespace DemoApp.Platform.Targets;

/// <summary>One entry of the section <c>Clusters</c>, as docs/settings.md describes it. What the user has not set is null.</summary>
/// <param name="Section">The path of the entry, such as <c>Clusters:0</c>.</param>
internal sealed record ClusterSettings(string Section)
{
    /// <summary>The namespace that the manifests in k8s/ name.</summary>
    public const string DefaultNamespace = "redis";

    public const string DefaultDatabase = "testdb";

    public string? Name { get; init; }
    public string? Kubeconfig { get; init; }
    public string? Context { get; init; }
    public string? Namespace { get; init; }
    public string? Rec { get; init; }
    public string? Redb { get; init; }
    public string? Database { get; init; }
    public string? Service { get; init; }
    public string? Testdb { get; init; }
    public string? Federated { get; init; }
    public string? ShopUrl { get; init; }
    public string? ReplicationAddress { get; init; }
    public string? TestdbUserFile { get; init; }
    public string? TestdbPasswordFile { get; init; }
    public string? TestdbCaFile { get; init; }
    public string? TestdbCertificateFile { get; init; }
    public string? TestdbKeyFile { get; init; }
    public IPNetwork[]? TestdbNodes { get; init; }
    public bool? Discover { get; init; }
    public bool? PortForward { get; init; }
    public bool ActiveActive { get; init; }
    public bool Kubernetes { get; init; } = true;

    /// <summary>The namespace that the kubeconfig names for the context. DemoApp does not use it, but kubectl does.</summary>
    public string? ContextNamespace { get; init; }

    /// <summary>What the user types to change <see cref="Testdb"/>, for messages.</summary>
    public string TestdbSetting { get; init; } = $"{Section}:{nameof(Testdb)}";

    public string NamespaceOrDefault => Namespace ?? DefaultNamespace;

    public string RecOrDefault => Rec ?? Name ?? "";

    public string DatabaseOrDefault => Database ?? Redb ?? DefaultDatabase;

    public string ServiceOrDefault => Service ?? DatabaseOrDefault;

    public string ServiceHost => $"{ServiceOrDefault}.{NamespaceOrDefault}.svc";

    public bool UsesPortForward => PortForward ?? (Discover == true && Testdb is null);

    /// <summary>Whether Kubernetes supplies the database's port, so that the Service's name is enough.</summary>
    public bool FindsPort => Redb is not null || UsesPortForward;

    public string TestdbOrDefault => Testdb ?? (FindsPort ? ServiceHost : "");

    /// <summary>Says that kubectl would show another namespace than the one that DemoApp acts on; null if it would not.</summary>
    public string? NamespaceWarning
    {
        get
        {
            if (ContextNamespace is null || ContextNamespace == NamespaceOrDefault)
            {
                return null;
            }
            return $"DemoApp works in namespace {NamespaceOrDefault} of {Name}, but its context has namespace {ContextNamespace}.";
        }
    }

    /// <summary>The framework's binder would stop at the first invalid switch, and take a blank for a value.</summary>
    public static ClusterSettings Bind(IConfigurationSection entry, List<string> errors)
    {
        return new(entry.Path)
        {
            Name = Text(nameof(Name)),
            Kubeconfig = Text(nameof(Kubeconfig)),
            Context = Text(nameof(Context)),
            Namespace = Text(nameof(Namespace)),
            Rec = Text(nameof(Rec)),
            Redb = Text(nameof(Redb)),
            Database = Text(nameof(Database)),
            Service = Text(nameof(Service)),
            Testdb = Text(nameof(Testdb)),
            Federated = Text(nameof(Federated)),
            ShopUrl = Text(nameof(ShopUrl)),
            ReplicationAddress = Text(nameof(ReplicationAddress)),
            TestdbUserFile = Text(nameof(TestdbUserFile)),
            TestdbPasswordFile = Text(nameof(TestdbPasswordFile)),
            TestdbCaFile = Text(nameof(TestdbCaFile)),
            TestdbCertificateFile = Text(nameof(TestdbCertificateFile)),
            TestdbKeyFile = Text(nameof(TestdbKeyFile)),
            TestdbNodes = Networks(nameof(TestdbNodes)),
            Discover = Switch(nameof(Discover)),
            PortForward = Switch(nameof(PortForward)),
            ActiveActive = Switch(nameof(ActiveActive)) ?? false,
            Kubernetes = Switch(nameof(Kubernetes)) ?? true,
        };

        string? Text(string key) => string.IsNullOrWhiteSpace(entry[key]) ? null : entry[key]!.Trim();

        IPNetwork[]? Networks(string key)
        {
            var parts = Text(key)?.Split(',', StringSplitOptions.TrimEntries);
            if (parts?.FirstOrDefault(part => !IPNetwork.TryParse(part, out _)) is { } invalid)
            {
                errors.Add($"{entry.Path}:{key} has '{invalid}'. Use networks with commas between them, such as 10.0.1.0/24,10.0.2.7/32.");
                return null;
            }

            return parts?.Select(part => IPNetwork.Parse(part)).ToArray();
        }

        bool? Switch(string key)
        {
            if (bool.TryParse(entry[key], out var isOn))
            {
                return isOn;
            }

            if (Text(key) is { } text)
            {
                errors.Add($"{entry.Path}:{key} is '{text}'. Use true or false.");
            }

            return null;
        }
    }

    /// <summary>Leaves out the addresses, which may contain a password.</summary>
    public override string ToString() => Section;
}
