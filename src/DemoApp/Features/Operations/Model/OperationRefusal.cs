using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Model;

/// <summary>A request that is not done, as data for an RFC 9457 problem.</summary>
/// <param name="Operation">The one that runs and stands in the way; null: none does.</param>
/// <param name="Missing">The right that is missing; null: none is.</param>
internal sealed record OperationRefusal(int Status, string Title, string Detail, string? Operation = null, AccessAnswer? Missing = null)
{
    /// <summary>The name to confirm with, if only that is missing.</summary>
    public string? Confirm { get; private init; }

    /// <summary>Why the confirmation is needed.</summary>
    public string? Risk { get; private init; }

    /// <summary>A request carries only one confirmation, so one refusal names all risks, and asks for the last one's cluster.</summary>
    /// <returns>Null if there is no risk, or if that name was typed.</returns>
    public static OperationRefusal? Unconfirmed(IReadOnlyList<OperationRisk> risks, string? typed)
    {
        if (risks is not [.., var last] || typed == last.Cluster)
        {
            return null;
        }

        var text = Join(risks.Select(risk => risk.Text));
        var mistake = string.IsNullOrEmpty(typed) ? null : $"'{typed}' is not its name.";
        var advice = $"To {last.Action}, confirm with its name (\"confirm\": \"{last.Cluster}\").";
        var remedies = risks.Select(risk => risk.Remedy).ToArray();
        return Conflict(risks[0].Title, Join([text, last.Impact, mistake, advice, .. remedies])) with
        {
            Confirm = last.Cluster,
            Risk = Join([text, .. remedies]),
        };

        static string Join(IEnumerable<string?> sentences) => string.Join(' ', sentences.OfType<string>());
    }

    public static OperationRefusal Malformed(string detail) => new(400, "Malformed request", detail);

    public static OperationRefusal NotPossible(string detail) => new(422, "Cannot be done", detail);

    public static OperationRefusal Conflict(string title, string detail, string? operation = null) => new(409, title, detail, operation);

    public static OperationRefusal Forbidden(string detail, AccessAnswer missing) =>
        new(403, "Not allowed in the cluster", detail, Missing: missing);

    public static OperationRefusal Unreachable(string detail) => new(503, "Home cluster not reachable", detail);

    public static OperationRefusal Unknown(string id) =>
        new(404, "No such operation", $"There is no operation {id}. It may have been deleted: /api/v1/operations lists the latest.");
}

/// <summary>The border between the operations and their callers: a refusal with its status code.</summary>
internal sealed class OperationRefusedException(OperationRefusal refusal) : Exception(refusal.Detail)
{
    public OperationRefusal Refusal => refusal;

    public static OperationRefusedException Malformed(string detail) => new(OperationRefusal.Malformed(detail));

    public static OperationRefusedException NotPossible(string detail) => new(OperationRefusal.NotPossible(detail));
}
