using System.Text.RegularExpressions;

namespace DemoApp.Tests.Auth.Access;

/// <summary>Who may come, and how each is known.</summary>
internal enum Caller
{
    /// <summary>Without anything.</summary>
    Anonymous,

    /// <summary>With the cookie the shop gave.</summary>
    Attendee,

    /// <summary>With the passcode.</summary>
    Presenter,

    /// <summary>With the token of the lab's kubeconfig, which only /k8s accepts.</summary>
    Participant,
}

/// <param name="Needs">The least of the callers that is let through.</param>
/// <param name="Path">An address that does no harm; null: the pattern is one.</param>
/// <param name="Body">JSON, or a form where it has no brace.</param>
internal sealed record Row(string Method, string Pattern, Caller Needs, string? Path = null, string? Body = null)
{
    public string Key => $"{Method} {Pattern}";

    public string Address => Path ?? Pattern;
}

/// <summary>Every endpoint of the program and who may call it. What is not here fails the test.</summary>
internal static partial class AccessTable
{
    public static readonly IReadOnlyList<Row> Rows =
    [
        new("GET", "/", Caller.Anonymous),
        new("GET", "/sites/{cluster}", Caller.Anonymous, "/sites/demo-clustera"),
        new("GET", "/sites/{cluster}/cart", Caller.Anonymous, "/sites/demo-clustera/cart"),
        new("POST", "/sites/{cluster}/cart", Caller.Anonymous, "/sites/demo-clustera/cart", "action=remove&product=none"),
        new("GET", "/api/v1/sites/{cluster}/shop", Caller.Anonymous, "/api/v1/sites/demo-clustera/shop"),
        new("POST", "/api/v1/sites/{cluster}/cart", Caller.Anonymous, "/api/v1/sites/demo-clustera/cart", """{"product":"none"}"""),
        new("GET", "/room-card", Caller.Anonymous),
        new("POST", "/api/v1/predictions/{id}", Caller.Anonymous, "/api/v1/predictions/pods", """{"answer":"none"}"""),
        new("POST", "/api/v1/experiment", Caller.Anonymous),
        new("GET", "/api/v1/clusters/", Caller.Anonymous),
        new("GET", "/api/v1/clusters/{cluster}", Caller.Anonymous, "/api/v1/clusters/demo-clustera"),
        new("GET", "/api/v1/applications", Caller.Anonymous),
        new("GET", "/api/v1/live", Caller.Anonymous),
        new("GET", "/api/v1/live/stream", Caller.Anonymous),
        new("GET", "/api/v1/audience", Caller.Anonymous),
        new("GET", "/api/v1/audience/refresh/", Caller.Anonymous),
        new("PUT", "/api/v1/audience/refresh/", Caller.Presenter, null, "{}"),
        new("GET", "/api/v1/timeline", Caller.Anonymous),
        new("GET", "/api/v1/report", Caller.Anonymous),
        new("GET", "/api/v1/reports", Caller.Anonymous),
        new("GET", "/api/v1/reports/{id}", Caller.Anonymous, "/api/v1/reports/none"),
        new("POST", "/api/v1/findings", Caller.Anonymous, null, """{"cluster":"demo-clustera","cause":"none"}"""),
        new("GET", "/api/v1/findings", Caller.Anonymous),
        new("POST", "/api/v1/findings/reveal", Caller.Presenter),
        new("GET", "/drill", Caller.Anonymous),
        new("GET", "/api/v1/drill/", Caller.Anonymous),
        new("POST", "/api/v1/drill/hints", Caller.Presenter),
        new("POST", "/api/v1/drill/give-up", Caller.Presenter),
        new("GET", "/api/v1/progress/", Caller.Anonymous),
        new("POST", "/api/v1/progress/next", Caller.Presenter),
        new("GET", "/api/v1/progress/drills", Caller.Anonymous),
        new("GET", "/api/v1/progress/drills/{id}", Caller.Anonymous, "/api/v1/progress/drills/none"),
        new("POST", "/mcp/", Caller.Anonymous, "/mcp", "{}"),
        new("GET", "/report", Caller.Anonymous),
        new("GET", "/report/{id}", Caller.Anonymous, "/report/none"),
        new("GET", "/replay/{id}", Caller.Anonymous, "/replay/none"),
        new("GET", "/api/v1/lab/kubeconfig", Caller.Presenter),
        new("DELETE", "/api/v1/lab", Caller.Presenter),
        new("ANY", "/k8s/demo-clustera/{path}", Caller.Participant, "/k8s/demo-clustera/version"),
        new("ANY", "/k8s/demo-clusterb/{path}", Caller.Participant, "/k8s/demo-clusterb/version"),
        new("GET", "/api/v1/me", Caller.Anonymous),
        new("ANY", "/hubs/live", Caller.Anonymous),
        new("ANY", "/hubs/live/negotiate", Caller.Anonymous),
        new("GET", "/attendance", Caller.Anonymous),
        new("GET", "/proxy-check", Caller.Anonymous),
        new("GET", "/away.html", Caller.Anonymous),
        new("GET", "/takeaways", Caller.Anonymous),
        new("GET", "/stage/", Caller.Anonymous),
        new("GET", "/stage/qr.svg", Caller.Anonymous),
        new("GET", "/stage/link.svg", Caller.Anonymous),
        new("GET", "/stage/invitation", Caller.Anonymous),
        new("GET", "/admin/", Caller.Anonymous),
        new("GET", "/admin/sign-in", Caller.Anonymous),
        new("POST", "/admin/sign-in", Caller.Anonymous, null, "passcode=wrong"),
        new("POST", "/admin/sign-out", Caller.Anonymous, null, "nothing=1"),
        new("GET", "/livez", Caller.Anonymous),
        new("GET", "/readyz", Caller.Anonymous),
        new("GET", "/health", Caller.Anonymous),
        new("GET", "/version", Caller.Anonymous),
        new("GET", "/metrics", Caller.Anonymous),
        new("GET", "/api/v1/operations/", Caller.Anonymous),
        new("GET", "/api/v1/operations/{id}", Caller.Anonymous, "/api/v1/operations/none"),
        new("GET", "/api/v1/operations/stop", Caller.Anonymous),
        new("POST", "/api/v1/operations/", Caller.Presenter, null, "{}"),
        new("POST", "/api/v1/operations/{id}/cancel", Caller.Presenter, "/api/v1/operations/none/cancel", "{}"),
        new("POST", "/api/v1/operations/{id}/pause", Caller.Presenter, "/api/v1/operations/none/pause", "{}"),
        new("POST", "/api/v1/operations/{id}/resume", Caller.Presenter, "/api/v1/operations/none/resume", "{}"),
        new("POST", "/api/v1/operations/{id}/slides/{slide}", Caller.Presenter, "/api/v1/operations/none/slides/timeout", "{}"),
        new("DELETE", "/api/v1/operations/{id}/slides", Caller.Presenter, "/api/v1/operations/none/slides"),
        new("POST", "/api/v1/operations/{id}/next", Caller.Presenter, "/api/v1/operations/none/next", "{}"),
        new("POST", "/api/v1/operations/{id}/stage", Caller.Anonymous, "/api/v1/operations/none/stage", "{}"),
        new("POST", "/api/v1/operations/{id}/undo", Caller.Presenter, "/api/v1/operations/none/undo", "{}"),
        new("POST", "/api/v1/operations/plan", Caller.Presenter, null, "{}"),
        new("POST", "/api/v1/operations/{id}/undo/plan", Caller.Presenter, "/api/v1/operations/none/undo/plan", "{}"),
        new("POST", "/api/v1/operations/stop", Caller.Presenter, null, "{}"),
        new("DELETE", "/api/v1/operations/stop", Caller.Presenter),
        new("GET", "/api/v1/reports/{id}/download", Caller.Anonymous, "/api/v1/reports/none/download?format=md"),
        new("GET", "/api/v1/lessons/", Caller.Anonymous),
        new("DELETE", "/api/v1/lessons/", Caller.Presenter),
        new("POST", "/api/v1/lessons/{id}", Caller.Presenter, "/api/v1/lessons/none"),
        new("POST", "/api/v1/lessons/{id}/result", Caller.Presenter, "/api/v1/lessons/none/result"),
        new("GET", "/api/v1/desk/", Caller.Presenter),
        new("POST", "/api/v1/desk/predictions/{id}", Caller.Presenter, "/api/v1/desk/predictions/pods", """{"answer":"none"}"""),
        new("POST", "/api/v1/desk/slides/{slide}", Caller.Presenter, "/api/v1/desk/slides/none"),
        new("POST", "/api/v1/check", Caller.Presenter),
        new("GET", "/api/v1/strategies/", Caller.Anonymous),
        new("POST", "/api/v1/strategies/{site}", Caller.Presenter, "/api/v1/strategies/none", "{}"),
        new("DELETE", "/api/v1/strategies/", Caller.Presenter),
        // Answered before the endpoints.
        new("GET", "/swagger/v1/swagger.json", Caller.Anonymous),
        new("GET", "/swagger/index.html", Caller.Anonymous),
    ];

    public static readonly IReadOnlyList<string> BeforeEndpoints = ["GET /swagger/v1/swagger.json", "GET /swagger/index.html"];

    /// <summary>Hub and method.</summary>
    public static readonly IReadOnlyDictionary<string, Caller> HubMethods = new Dictionary<string, Caller> { ["LiveHub.Feed"] = Caller.Anonymous };

    /// <summary>Without the constraints and the leading or missing slash that differ in spelling only.</summary>
    public static string Normal(string pattern) => "/" + Constraint().Replace(pattern, "{$1}").TrimStart('/');

    [GeneratedRegex(@"\{\**(\w+)[^}]*\}")]
    private static partial Regex Constraint();
}
