using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using k8s;
using k8s.Authentication;
using k8s.Exceptions;
using YamlDotNet.Core;

namespace DemoApp.Kubernetes.Kubeconfigs;

/// <summary>
/// Reads one context of a kubeconfig as kubectl does. KubernetesClient's reader is not used, because it first loads every model class,
/// which takes a third of a second and ten megabytes. It also cannot choose a context in merged files, ignores <c>proxy-url</c>, rejects
/// <c>tokenFile</c>, and would end the program if a credential plugin failed once.
/// </summary>
internal static class KubeconfigFile
{
    private const string OpenId = "oidc";
    private static readonly string[] ProxySchemes = ["http", "https", "socks5"];

    /// <param name="path">If it is null, kubectl's default files are read, or inside a pod its service account.</param>
    /// <param name="context">If it is null, the current context is read.</param>
    /// <exception cref="KubeConfigException">The file is missing or is not a kubeconfig, or the context cannot be used.</exception>
    public static ClusterAddress Read(string? path, string? context)
    {
        var files = path is null ? UsualFiles.Find() : [path];
        if (files is [])
        {
            if (context is null && PodAccount.IsThere)
            {
                return new(PodAccount.Read());
            }
            throw new KubeConfigException("there is no kubeconfig. Set Kubeconfig here, or KUBECONFIG, or create ~/.kube/config");
        }

        try
        {
            var merged = files.Select(Path.GetFullPath)
                .Select(file => new KubeconfigText(File.ReadAllText(file), Path.GetDirectoryName(file)!))
                .Aggregate((earlier, later) => earlier.With(later));
            return ReadContext(merged, context);
        }
        catch (Exception e) when (IsReadError(e))
        {
            var place = e is YamlException yaml ? $"line {yaml.Start.Line}, column {yaml.Start.Column}: " : "";
            throw new KubeConfigException(
                $"the kubeconfig {string.Join(':', files)} cannot be read: {place}{e.Message.ReplaceLineEndings(" ")}", e);
        }
    }

    private static bool IsReadError(Exception error) =>
        error is KubeConfigException or IOException or UnauthorizedAccessException or YamlException or FormatException
            or CryptographicException or ArgumentException;

    private static ClusterAddress ReadContext(KubeconfigText text, string? contextName)
    {
        var name = contextName ?? text.CurrentContext ?? throw new KubeConfigException("it has no current-context. Set Context");
        if (!text.Contexts.TryGetValue(name, out var context))
        {
            var known = string.Join(", ", text.Contexts.Keys.Order(StringComparer.Ordinal));
            throw new KubeConfigException($"it has no context '{name}'. Available contexts: {(known.Length == 0 ? "none" : known)}");
        }

        var cluster = text.Clusters.GetValueOrDefault(context.Cluster ?? "")
            ?? throw new KubeConfigException($"the context {name} refers to the cluster '{context.Cluster}', which does not exist");
        var user = GetUser(text, name, context.User);
        ValidateCluster(cluster, context.Cluster);
        ValidateUser(user, context.User);

        var configuration = new KubernetesClientConfiguration
        {
            Host = ReplaceWildcardAddress(cluster.Server!),
            TlsServerName = cluster.TlsServerName,
            SkipTlsVerify = cluster.SkipTlsVerify,
            SslCaCerts = ReadAuthorities(cluster),
            Username = user.Name,
            Password = user.Password,
            ClientCertificateData = user.CertificateData,
            ClientCertificateKeyData = user.KeyData,
            ClientCertificateFilePath = user.CertificateFile,
            ClientKeyFilePath = user.KeyFile,
        };
        configuration.TokenProvider = CreateTokenProvider(cluster, user);
        configuration.AccessToken = configuration.TokenProvider is null ? GetFixedToken(user) : null;
        return new(configuration)
        {
            Proxy = string.IsNullOrEmpty(cluster.ProxyUrl) ? null : new(cluster.ProxyUrl),
            Namespace = string.IsNullOrEmpty(context.Namespace) ? null : context.Namespace,
            TokenSource = [user.TokenFile, .. user.Plugin?.CommandLine ?? []],
        };
    }

    private static KubeconfigUser GetUser(KubeconfigText text, string contextName, string? userName)
    {
        if (string.IsNullOrEmpty(userName))
        {
            // The server decides whether it accepts anonymous requests.
            return new();
        }

        return text.Users.GetValueOrDefault(userName)
            ?? throw new KubeConfigException($"the context {contextName} refers to the user '{userName}', which does not exist");
    }

    /// <summary>Some tools write the wildcard address on which a server listens, but a client cannot connect to that.</summary>
    private static string ReplaceWildcardAddress(string server) =>
        server.Replace("//0.0.0.0", "//127.0.0.1", StringComparison.Ordinal).Replace("//[::]", "//[::1]", StringComparison.Ordinal);

    private static void ValidateCluster(KubeconfigCluster cluster, string? name)
    {
        if (string.IsNullOrEmpty(cluster.Server))
        {
            throw new KubeConfigException($"the cluster {name} has no server");
        }
        if (cluster.ProxyUrl is { Length: > 0 } proxyUrl && !IsSupportedProxy(proxyUrl))
        {
            throw new KubeConfigException(
                $"cluster {name}: proxy-url must be a URL with one of the schemes {string.Join(", ", ProxySchemes)}");
        }
    }

    private static bool IsSupportedProxy(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var proxy) && ProxySchemes.Contains(proxy.Scheme);

    /// <summary>An unsupported setting is refused, because ignoring it would make a different connection than kubectl does.</summary>
    private static void ValidateUser(KubeconfigUser user, string? name)
    {
        if (user.ImpersonationField is { } field)
        {
            throw new KubeConfigException($"user {name}: '{field}' is not supported. Use an account that needs no impersonation");
        }
        if (user.Provider is not (null or OpenId))
        {
            throw new KubeConfigException(
                $"user {name}: auth-provider '{user.Provider}' is not supported. Use a credential plugin (exec) instead");
        }
        if (user.Provider == OpenId && string.IsNullOrEmpty(GetFixedToken(user)))
        {
            throw new KubeConfigException($"user {name}: auth-provider '{OpenId}' has no id-token. Run kubectl once to get one");
        }
        if (user.Plugin is { IsInteractive: true })
        {
            throw new KubeConfigException($"user {name}: interactiveMode Always is not supported, because there is no terminal");
        }
        if (user.Plugin is { Execution.Command: null or "" })
        {
            throw new KubeConfigException($"user {name}: exec has no command");
        }
    }

    /// <returns>The source of a token that is renewed. Null if the kubeconfig has a fixed token, or none.</returns>
    private static ITokenProvider? CreateTokenProvider(KubeconfigCluster cluster, KubeconfigUser user)
    {
        if (user.Plugin is { } plugin)
        {
            return new CredentialPlugin(plugin, user.Folder, plugin.Execution.ProvideClusterInfo ? cluster : null);
        }
        return user.TokenFile is { } file ? new TokenFile(file) : null;
    }

    /// <summary>
    /// Only kubectl renews an id-token, because it stores the new refresh token in the kubeconfig, and the issuer may revoke the old one.
    /// </summary>
    private static string? GetFixedToken(KubeconfigUser user) =>
        user.Provider == OpenId ? user.ProviderConfig.GetValueOrDefault("id-token") : user.Token;

    /// <returns>Null if the cluster names no certificate authority, so that those of the machine are trusted.</returns>
    private static X509Certificate2Collection? ReadAuthorities(KubeconfigCluster cluster)
    {
        string pem;
        if (!string.IsNullOrEmpty(cluster.AuthorityData))
        {
            pem = Encoding.UTF8.GetString(Convert.FromBase64String(cluster.AuthorityData));
        }
        else if (cluster.AuthorityFile is { } file)
        {
            pem = File.ReadAllText(file);
        }
        else
        {
            return null;
        }

        var authorities = new X509Certificate2Collection();
        authorities.ImportFromPem(pem);
        if (authorities.Count == 0)
        {
            throw new FormatException("certificate-authority has no certificate");
        }
        return authorities;
    }
}

/// <summary>How one API server is reached.</summary>
/// <param name="Read">The server's address, the trusted certificate authorities, and the user's credentials.</param>
internal sealed record ClusterAddress(KubernetesClientConfiguration Read)
{
    /// <summary>If it is null, the environment's proxy is used, if there is one.</summary>
    public Uri? Proxy { get; init; }

    /// <summary>The namespace that the context names, or null.</summary>
    public string? Namespace { get; init; }

    /// <summary>The settings of the token file or the credential plugin, by which a change of either is noticed.</summary>
    public IReadOnlyList<string?> TokenSource { get; init; } = [];
}
