using k8s;
using k8s.Exceptions;
using k8s.KubeConfigModels;
using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace DemoApp.Lab.Controllers.Federation;

/// <summary>
/// What the lab takes from a remote cluster's kubeconfig: a server, its certificate authority and a token. Anybody with kubectl can write
/// such a Secret, so the fields that name a file, a program or a proxy are never read.
/// </summary>
internal sealed record RemoteKubeconfig(Uri Server, string Token, string? AuthorityData, string? TlsServerName, bool SkipsTlsVerify)
{
    private const string Name = "remote";

    /// <exception cref="KubeConfigException">The current context has no server or no token.</exception>
    /// <exception cref="YamlException">The text is not a kubeconfig.</exception>
    public static RemoteKubeconfig Parse(string yaml)
    {
        var file = new DeserializerBuilder().IgnoreUnmatchedProperties().Build().Deserialize<Document?>(yaml);
        var context = Find(file?.Contexts, file?.CurrentContext)?.Context;
        var cluster = Find(file?.Clusters, context?.Cluster)?.Cluster;
        if (cluster is null || !Uri.TryCreate(cluster.Server, UriKind.Absolute, out var server))
        {
            throw new KubeConfigException("the current context of its kubeconfig has no server");
        }
        if (Find(file?.Users, context?.User)?.User?.Token is not { Length: > 0 } token)
        {
            throw new KubeConfigException("the current context of its kubeconfig has no token, and the lab uses no other credentials");
        }
        return new(server, token, cluster.AuthorityData, cluster.TlsServerName, cluster.SkipsTlsVerify);
    }

    public Kubernetes CreateClient()
    {
        var endpoint = new ClusterEndpoint
        {
            Server = Server.AbsoluteUri.TrimEnd('/'),
            CertificateAuthorityData = AuthorityData,
            TlsServerName = TlsServerName,
            SkipTlsVerify = SkipsTlsVerify,
        };
        return new(KubernetesClientConfiguration.BuildConfigFromConfigObject(new K8SConfiguration
        {
            CurrentContext = Name,
            Contexts = [new() { Name = Name, ContextDetails = new() { Cluster = Name, User = Name } }],
            Clusters = [new() { Name = Name, ClusterEndpoint = endpoint }],
            Users = [new() { Name = Name, UserCredentials = new() { Token = Token } }],
        }));
    }

    private static Entry? Find(List<Entry?>? entries, string? name) => entries?.Find(entry => entry?.Name == name);

    private sealed class Document
    {
        [YamlMember(Alias = "current-context")]
        public string? CurrentContext { get; set; }

        [YamlMember(Alias = "contexts")]
        public List<Entry?>? Contexts { get; set; }

        [YamlMember(Alias = "clusters")]
        public List<Entry?>? Clusters { get; set; }

        [YamlMember(Alias = "users")]
        public List<Entry?>? Users { get; set; }
    }

    /// <summary>An item of any of the three lists, which has its name and one of the other fields.</summary>
    private sealed class Entry
    {
        [YamlMember(Alias = "name")]
        public string? Name { get; set; }

        [YamlMember(Alias = "context")]
        public ContextFields? Context { get; set; }

        [YamlMember(Alias = "cluster")]
        public ClusterFields? Cluster { get; set; }

        [YamlMember(Alias = "user")]
        public UserFields? User { get; set; }
    }

    private sealed class ContextFields
    {
        [YamlMember(Alias = "cluster")]
        public string? Cluster { get; set; }

        [YamlMember(Alias = "user")]
        public string? User { get; set; }
    }

    private sealed class ClusterFields
    {
        [YamlMember(Alias = "server")]
        public string? Server { get; set; }

        [YamlMember(Alias = "certificate-authority-data")]
        public string? AuthorityData { get; set; }

        [YamlMember(Alias = "tls-server-name")]
        public string? TlsServerName { get; set; }

        [YamlMember(Alias = "insecure-skip-tls-verify")]
        public bool SkipsTlsVerify { get; set; }
    }

    private sealed class UserFields
    {
        [YamlMember(Alias = "token")]
        public string? Token { get; set; }
    }
}
