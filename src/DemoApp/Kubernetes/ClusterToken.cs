namespace DemoApp.Kubernetes;

/// <summary>A caller's bearer token, which the API servers review.</summary>
/// <param name="Audience">The audience that the token must have.</param>
internal sealed record ClusterToken(string Text, string Audience)
{
    /// <summary>Keeps the token out of logs.</summary>
    public override string ToString() => Audience;
}
