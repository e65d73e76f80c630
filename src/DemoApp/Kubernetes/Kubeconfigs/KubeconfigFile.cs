using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using k8s;
using k8s.Authentication;
using k8s.Exceptions;
using YamlDotNet.Core;

namespace DemoApp.Kubernetes.Kubeconfigs;

/// <summary>
/// Reads one context of a kubeconfig as kubectl does. The client's own reader loads every model class of Kubernetes first, which takes a third
/// of a second and ten megabytes; it merges no files, knows neither <c>tokenFile</c> nor <c>proxy-url</c>, and a credential plugin that fails
/// once would end the program.
/// </summary>
internal static class KubeconfigFile
{
    private const string OpenId = "oidc";
    private static readonly string[] Proxies = ["http", "https", "socks5"];

    /// <param name="path">Null: the files kubectl reads when told of none, or inside a pod its account.</param>
    /// <param name="context">Null: the current one.</param>
    /// <exception cref="KubeConfigException">There is no such file, it is no kubeconfig, or what it says of the context cannot be followed.</exception>
    public static ClusterAddress Read(string? path, string? context)
    {
        var files = path is null ? UsualFiles.Find() : [path];
        if (files is [])
        {
            return context is null && PodAccount.IsThere
                ? new(PodAccount.Read())
                : throw new KubeConfigException(
                    "there is no kubeconfig. Set Kubeconfig here, or KUBECONFIG, or create ~/.kube/config");
        }
        try
        {
            var all = files.Select(Path.GetFullPath).Select(file => new KubeconfigText(File.ReadAllText(file), Path.GetDirectoryName(file)!));
            return Of(all.Aggregate((one, next) => one.With(next)), context);
        }
        catch (Exception e) when (
            e is KubeConfigException or IOException or UnauthorizedAccessException or YamlException or FormatException or CryptographicException
                or ArgumentException)
        {
            var place = e is YamlException yaml ? $"line {yaml.Start.Line}, column {yaml.Start.Column}: " : "";
            throw new KubeConfigException(
                $"the kubeconfig {string.Join(':', files)} cannot be read: {place}{e.Message.ReplaceLineEndings(" ")}", e);
        }
    }

    private static ClusterAddress Of(KubeconfigText text, string? named)
    {
        var name = named ?? text.CurrentContext ?? throw new KubeConfigException("it has no current-context. Set Context");
        if (!text.Contexts.TryGetValue(name, out var context))
        {
            var known = string.Join(", ", text.Contexts.Keys.Order(StringComparer.Ordinal));
            throw new KubeConfigException($"it has no context '{name}'. Available contexts: {(known.Length == 0 ? "none" : known)}");
        }
        var cluster = text.Clusters.GetValueOrDefault(context.Cluster ?? "")
            ?? throw new KubeConfigException($"the context {name} refers to the cluster '{context.Cluster}', which does not exist");
        // Who is nobody is let in, or not, as the server likes.
        var user = string.IsNullOrEmpty(context.User) ? new() : text.Users.GetValueOrDefault(context.User)
            ?? throw new KubeConfigException($"the context {name} refers to the user '{context.User}', which does not exist");
        Refuse(cluster, user, context);
        var read = new KubernetesClientConfiguration
        {
            Host = Reachable(cluster.Server!),
            TlsServerName = cluster.TlsServerName,
            SkipTlsVerify = cluster.SkipTlsVerify,
            SslCaCerts = Authorities(cluster),
            Username = user.Name,
            Password = user.Password,
            ClientCertificateData = user.CertificateData,
            ClientCertificateKeyData = user.KeyData,
            ClientCertificateFilePath = user.CertificateFile,
            ClientKeyFilePath = user.KeyFile,
        };
        read.TokenProvider = Provider(cluster, user);
        read.AccessToken = read.TokenProvider is null ? user.Token : null;
        return new(read)
        {
            Proxy = string.IsNullOrEmpty(cluster.ProxyUrl) ? null : new(cluster.ProxyUrl),
            Namespace = string.IsNullOrEmpty(context.Namespace) ? null : context.Namespace,
        };
    }

    /// <summary>Some tools write the address at which a server listens, which is none that can be connected to.</summary>
    private static string Reachable(string server) =>
        server.Replace("//0.0.0.0", "//127.0.0.1", StringComparison.Ordinal).Replace("//[::]", "//[::1]", StringComparison.Ordinal);

    /// <summary>What would make another connection than kubectl's if it were left out.</summary>
    private static void Refuse(KubeconfigCluster cluster, KubeconfigUser user, KubeconfigContext context)
    {
        var why = (cluster, user) switch
        {
            ({ Server: null or "" }, _) => $"the cluster {context.Cluster} has no server",
            ({ ProxyUrl.Length: > 0 }, _) when !Uri.TryCreate(cluster.ProxyUrl, UriKind.Absolute, out var proxy) || !Proxies.Contains(proxy.Scheme) =>
                $"cluster {context.Cluster}: proxy-url must be a URL with one of the schemes {string.Join(", ", Proxies)}",
            (_, { ActsAs: { } field }) => $"user {context.User}: '{field}' is not supported. Use an account that needs no impersonation",
            (_, { Provider: { } provider and not OpenId }) =>
                $"user {context.User}: auth-provider '{provider}' is not supported. Use a credential plugin (exec) instead",
            (_, { Plugin: { IsInteractive: true } }) =>
                $"user {context.User}: interactiveMode Always is not supported, because there is no terminal",
            (_, { Plugin.Execution.Command: null or "" }) => $"user {context.User}: exec has no command",
            _ => null,
        };
        if (why is not null)
        {
            throw new KubeConfigException(why);
        }
    }

    /// <returns>Where the token comes from, again and again; null: it stands in the file, or there is none.</returns>
    private static ITokenProvider? Provider(KubeconfigCluster cluster, KubeconfigUser user)
    {
        return user.Plugin is { } plugin ? new CredentialPlugin(plugin, user.Folder, plugin.Execution.ProvideClusterInfo ? cluster : null)
        : user.TokenFile is { } file ? new TokenFile(file)
        : user.Provider == OpenId ? new OidcTokenProvider(
            Given("client-id"), Given("client-secret"), Given("idp-issuer-url"), Given("id-token"), Given("refresh-token"))
        : null;

        string? Given(string name) => user.ProviderConfig.GetValueOrDefault(name);
    }

    /// <summary>Null: those of the machine.</summary>
    private static X509Certificate2Collection? Authorities(KubeconfigCluster cluster)
    {
        var pem = !string.IsNullOrEmpty(cluster.AuthorityData) ? Encoding.UTF8.GetString(Convert.FromBase64String(cluster.AuthorityData))
            : cluster.AuthorityFile is { } file ? File.ReadAllText(file) : null;
        if (pem is null)
        {
            return null;
        }
        var authorities = new X509Certificate2Collection();
        authorities.ImportFromPem(pem);
        return authorities.Count > 0 ? authorities : throw new FormatException("certificate-authority has no certificate");
    }
}

/// <summary>How one API server is reached.</summary>
/// <param name="Read">Its address, whom to trust, and who asks.</param>
internal sealed record ClusterAddress(KubernetesClientConfiguration Read)
{
    /// <summary>Null: that of the environment, if there is one.</summary>
    public Uri? Proxy { get; init; }

    /// <summary>The namespace that the context names, or null.</summary>
    public string? Namespace { get; init; }
}
