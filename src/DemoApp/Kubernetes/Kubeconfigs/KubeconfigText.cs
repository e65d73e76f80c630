using System.Collections.Immutable;
using k8s.KubeConfigModels;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace DemoApp.Kubernetes.Kubeconfigs;

/// <summary>
/// What one kubeconfig says. The fields are taken by their names: to have them found by reflection takes a tenth of a second, which everyone
/// who waits for the first page would wait for.
/// </summary>
internal sealed record KubeconfigText
{
    private static readonly string[] Impersonation = ["as", "as-uid", "as-groups", "as-user-extra"];

    /// <param name="folder">Of the file: what it names by a relative path is meant from there.</param>
    /// <exception cref="YamlException">It is no YAML.</exception>
    public KubeconfigText(string text, string folder)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(text));
        var file = stream.Documents is [var document, ..] ? document.RootNode : null;
        CurrentContext = file.Text("current-context") is { Length: > 0 } current ? current : null;
        Contexts = Named(
            file, "contexts", "context",
            context => new KubeconfigContext(context.Text("cluster"), context.Text("user"), context.Text("namespace")));
        Clusters = Named(file, "clusters", "cluster", cluster => Cluster(cluster, folder));
        Users = Named(file, "users", "user", user => User(user, folder));
    }

    /// <summary>Null: it names none.</summary>
    public string? CurrentContext { get; init; }

    public ImmutableDictionary<string, KubeconfigContext> Contexts { get; init; }

    public ImmutableDictionary<string, KubeconfigCluster> Clusters { get; init; }

    public ImmutableDictionary<string, KubeconfigUser> Users { get; init; }

    /// <summary>Both as one, as kubectl merges files: what this one says counts, and the other adds what it does not say.</summary>
    public KubeconfigText With(KubeconfigText other) => this with
    {
        CurrentContext = CurrentContext ?? other.CurrentContext,
        Contexts = other.Contexts.SetItems(Contexts),
        Clusters = other.Clusters.SetItems(Clusters),
        Users = other.Users.SetItems(Users),
    };

    private static ImmutableDictionary<string, T> Named<T>(YamlNode? file, string list, string inner, Func<YamlNode?, T> read)
    {
        var all = ImmutableDictionary.CreateBuilder<string, T>(StringComparer.Ordinal);
        foreach (var item in file.Items(list))
        {
            if (item.Text("name") is { } name)
            {
                all[name] = read(item.Child(inner));
            }
        }
        return all.ToImmutable();
    }

    private static KubeconfigCluster Cluster(YamlNode? cluster, string folder) => new(cluster.Text("server"))
    {
        TlsServerName = cluster.Text("tls-server-name"),
        ProxyUrl = cluster.Text("proxy-url"),
        SkipTlsVerify = cluster.IsTrue("insecure-skip-tls-verify"),
        AuthorityFile = PathOf(cluster.Text("certificate-authority"), folder),
        AuthorityData = cluster.Text("certificate-authority-data"),
        PluginConfig = cluster.Items("extensions").FirstOrDefault(one => one.Text("name") == KubeconfigCluster.PluginExtension)
            .Child("extension")?.ToJson(),
    };

    private static KubeconfigUser User(YamlNode? user, string folder) => new()
    {
        Token = user.Text("token"),
        TokenFile = PathOf(user.Text("tokenFile"), folder),
        Name = user.Text("username"),
        Password = user.Text("password"),
        CertificateFile = PathOf(user.Text("client-certificate"), folder),
        CertificateData = user.Text("client-certificate-data"),
        KeyFile = PathOf(user.Text("client-key"), folder),
        KeyData = user.Text("client-key-data"),
        ActsAs = Impersonation.FirstOrDefault(field => user.Child(field) is not null),
        Provider = user.Child("auth-provider").Text("name"),
        ProviderConfig = user.Child("auth-provider").Child("config").Texts(),
        Plugin = user.Child("exec") is { } plugin ? Plugin(plugin) : null,
        Folder = folder,
    };

    private static KubeconfigPlugin Plugin(YamlNode plugin) => new(
        new()
        {
            ApiVersion = plugin.Text("apiVersion"),
            Command = plugin.Text("command"),
            Arguments = [.. plugin.Items("args").Select(argument => argument.Value() ?? "")],
            EnvironmentVariables = [.. plugin.Items("env").Select(variable => variable.Texts())],
            ProvideClusterInfo = plugin.IsTrue("provideClusterInfo"),
        },
        plugin.Text("interactiveMode") == "Always", plugin.Text("installHint"));

    private static string? PathOf(string? file, string folder) => string.IsNullOrEmpty(file) ? null : Path.Combine(folder, file);
}

/// <summary>The names of a cluster and a user, each of which may stand in another file.</summary>
internal sealed record KubeconfigContext(string? Cluster, string? User, string? Namespace);

internal sealed record KubeconfigCluster(string? Server)
{
    /// <summary>The extension whose content is for credential plugins.</summary>
    public const string PluginExtension = "client.authentication.k8s.io/exec";

    public string? TlsServerName { get; init; }

    public string? ProxyUrl { get; init; }

    public bool SkipTlsVerify { get; init; }

    public string? AuthorityFile { get; init; }

    public string? AuthorityData { get; init; }

    public System.Text.Json.Nodes.JsonNode? PluginConfig { get; init; }
}

internal sealed record KubeconfigUser
{
    public string? Token { get; init; }

    public string? TokenFile { get; init; }

    public string? Name { get; init; }

    public string? Password { get; init; }

    public string? CertificateFile { get; init; }

    public string? CertificateData { get; init; }

    public string? KeyFile { get; init; }

    public string? KeyData { get; init; }

    /// <summary>The field by which it takes somebody else's name; null: it does not.</summary>
    public string? ActsAs { get; init; }

    /// <summary>Name of its auth-provider, which kubectl knew before there were plugins.</summary>
    public string? Provider { get; init; }

    public IReadOnlyDictionary<string, string> ProviderConfig { get; init; } = ImmutableDictionary<string, string>.Empty;

    public KubeconfigPlugin? Plugin { get; init; }

    /// <summary>Of the file it stands in.</summary>
    public string Folder { get; init; } = "";
}

/// <param name="IsInteractive">It cannot work without a person at a terminal.</param>
internal sealed record KubeconfigPlugin(ExternalExecution Execution, bool IsInteractive, string? InstallHint);
