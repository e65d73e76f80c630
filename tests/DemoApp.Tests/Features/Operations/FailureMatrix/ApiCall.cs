using System.Text.RegularExpressions;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>How far the operation has come when it makes a call.</summary>
internal enum Phase
{
    Admission,
    Running,
    Ended,
}

/// <summary>A request to an API server, named so that the next run of the same scenario makes an equal one.</summary>
/// <param name="Target">The resource and name, with operation ids replaced by ID.</param>
/// <param name="Purpose">Tells calls to one object apart, such as taking and releasing a Lease.</param>
internal sealed partial record ApiCall(string Cluster, string Method, string Target, string Purpose)
{
    public bool IsWrite => (Method != "GET" && Target != "selfsubjectaccessreviews") || Target.EndsWith("/exec", StringComparison.Ordinal);

    public bool IsLease => Target.StartsWith("leases/", StringComparison.Ordinal);

    public bool MayBeRenewal => IsLease && Purpose is nameof(Phase.Running) or nameof(Phase.Ended);

    public bool IsRecord => Target.StartsWith("configmaps", StringComparison.Ordinal) && Target != "configmaps/demoapp-route";

    /// <summary>Whether the call changes what the audience sees, unlike a Lease, a record or an Event.</summary>
    public bool IsChange => IsWrite && !IsLease && !IsRecord && Target != "events";

    public static ApiCall From(string cluster, HttpRequestMessage request, string body, Phase phase)
    {
        var path = request.RequestUri!.AbsolutePath;
        var (method, target) = (request.Method.Method, path.Split("/namespaces/redis/") is [_, var rest] ? rest : path.Split('/')[^1]);
        if (method == "POST" && Name().Match(body) is { Success: true } name && target is "leases" or "configmaps")
        {
            target = $"{target}/{name.Groups[1]}";
        }

        var call = new ApiCall(cluster, method, Id().Replace(target, "ID"), "");
        if (call.IsLease)
        {
            // A Lease is created once and replaced ever after, which is the same to its holder.
            var isRelease = body.Contains("\"holderIdentity\":\"\"", StringComparison.Ordinal);
            return call with { Method = call.IsWrite ? "PUT" : "GET", Purpose = isRelease ? "release" : $"{phase}" };
        }

        if (call.IsRecord && Record().Match(Regex.Unescape(body)) is { Success: true } record)
        {
            return call with { Purpose = $"{record.Groups[1]} {record.Groups[2]}" };
        }

        return call.Target.EndsWith("/exec", StringComparison.Ordinal)
            ? call with { Purpose = string.Join(' ', Command().Matches(request.RequestUri.Query).Select(word => word.Groups[1])) } : call;
    }

    public override string ToString() => $"{Cluster} {Method} {Target} {Purpose}".TrimEnd();

    [GeneratedRegex("[0-9a-f]{12}")]
    private static partial Regex Id();

    [GeneratedRegex("\"name\":\"([^\"]+)\"")]
    private static partial Regex Name();

    [GeneratedRegex("\"kind\":\"(\\w+)\",\"status\":\"(\\w+)\"")]
    private static partial Regex Record();

    [GeneratedRegex("command=([^&]+)")]
    private static partial Regex Command();
}
