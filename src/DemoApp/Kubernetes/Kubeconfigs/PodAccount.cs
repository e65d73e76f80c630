using k8s;

namespace DemoApp.Kubernetes.Kubeconfigs;

/// <summary>The account of the pod this program runs in, as the kubelet mounts it.</summary>
internal static class PodAccount
{
    private const string Token = "/var/run/secrets/kubernetes.io/serviceaccount/token";

    public static bool IsThere => KubernetesClientConfiguration.IsInCluster();

    public static KubernetesClientConfiguration Read()
    {
        var account = KubernetesClientConfiguration.InClusterConfig();
        // The client's own believes a token for a minute after it was exchanged.
        account.TokenProvider = new TokenFile(Token);
        return account;
    }
}
