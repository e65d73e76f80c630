namespace DemoApp.Kubernetes;

/// <summary>A bearer token that somebody showed, to be judged by the API servers.</summary>
/// <param name="Audience">Whom it must be meant for; null: the API server itself.</param>
internal sealed record ClusterToken(string Text, string? Audience)
{
    /// <summary>What is written of it: never the token.</summary>
    public override string ToString() => Audience ?? "API server";
}
