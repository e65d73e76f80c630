using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DemoApp.Features.Operations.Model;

/// <summary>
/// Reads JSON into the request record of its kind, for the HTTP API, the assistants' tools and stored operations. Invalid JSON throws an
/// <see cref="OperationRefusedException"/> that says what to send instead.
/// </summary>
internal sealed class OperationRequestConverter : JsonConverter<OperationRequest>
{
    private static readonly string[] ExampleClusters = ["demo-clustera", "demo-clusterb"];

    public override OperationRequest Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var sent = ReadFields(JsonElement.ParseValue(ref reader));
        var kind = TakeKind(sent);
        if (kind.Fields.Any(field => field.Name == "clusters"))
        {
            RenameClusterToClusters(sent);
        }
        else if (kind.Fields.Any(field => field.Name == "cluster"))
        {
            RenameClustersToCluster(sent, kind);
        }

        RefuseUnknownFields(sent, kind);
        var values = ParseValues(sent, kind);
        var constructor = kind.RequestType.GetConstructors().Single();
        return (OperationRequest)constructor.Invoke(BindingFlags.DoNotWrapExceptions, binder: null, values, culture: null);
    }

    public override void Write(Utf8JsonWriter writer, OperationRequest value, JsonSerializerOptions options) =>
        value.ToJson().WriteTo(writer);

    /// <summary>Leaves out a null in a field that any kind has, because generated clients send the fields of all kinds.</summary>
    private static Dictionary<string, JsonElement> ReadFields(JsonElement body)
    {
        string[] known = ["kind", .. OperationKinds.Fields.Select(field => field.Name)];
        if (body.ValueKind != JsonValueKind.Object)
        {
            throw OperationRefusedException.Malformed($"The body must be a JSON object. Its fields are: {string.Join(", ", known)}.");
        }

        var sent = new Dictionary<string, JsonElement>(StringComparer.OrdinalIgnoreCase);
        foreach (var field in body.EnumerateObject())
        {
            var isUnset = field.Value.ValueKind == JsonValueKind.Null && known.Contains(field.Name, sent.Comparer);
            if (!isUnset)
            {
                sent[field.Name] = field.Value;
            }
        }

        return sent;
    }

    private static OperationKind TakeKind(Dictionary<string, JsonElement> sent)
    {
        if (!sent.Remove("kind", out var value) || OperationField.Parse("kind", typeof(string), value) is not string { Length: > 0 } name)
        {
            var unknown = sent.Keys.Except(OperationKinds.Fields.Select(field => field.Name), sent.Comparer).FirstOrDefault();
            var problem = unknown is null ? "kind is missing" : $"kind is missing, and there is no field '{unknown}'";
            throw OperationRefusedException.Malformed($"{problem}. Example: {OperationKinds.All[0].Example(ExampleClusters)}.");
        }

        // Some generated clients send the name of their enum's member, such as "Break".
        var found = OperationKinds.All.FirstOrDefault(kind => kind.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (found is not null)
        {
            return found;
        }

        // The console's button is called Fail over.
        var isFailover = string.Concat(name.Where(char.IsLetter)).Equals("failover", StringComparison.OrdinalIgnoreCase);
        var advice = isFailover ? " The kind that fails over is federate." : "";
        throw OperationRefusedException.NotPossible(
            $"There is no kind '{name}'.{advice} Use one of {string.Join(", ", OperationKinds.All)}.");
    }

    private static void RefuseUnknownFields(Dictionary<string, JsonElement> sent, OperationKind kind)
    {
        var accepted = kind.Fields.Select(field => field.Name).ToArray();
        var unknown = sent.Keys.Except(accepted, sent.Comparer).ToArray();
        if (unknown.Length > 0)
        {
            var hint = accepted.Length == 0 ? " no fields but kind" : $": {string.Join(", ", accepted)}";
            throw OperationRefusedException.Malformed($"{kind} does not accept {string.Join(", ", unknown)}. It accepts{hint}.");
        }
    }

    /// <returns>The arguments for the constructor of the kind's request.</returns>
    private static object?[] ParseValues(Dictionary<string, JsonElement> sent, OperationKind kind)
    {
        var values = kind.Fields.Select(field => sent.TryGetValue(field.Name, out var value) ? field.Parse(value) : null).ToArray();
        foreach (var (field, value) in kind.Fields.Zip(values))
        {
            var isEmpty = value is null or "" or IReadOnlyList<string> { Count: 0 };
            if (field.IsRequired && isEmpty)
            {
                throw OperationRefusedException.Malformed($"{field.Name} is missing. Example: {kind.Example(ExampleClusters)}.");
            }
        }

        return values;
    }

    private static void RenameClusterToClusters(Dictionary<string, JsonElement> sent)
    {
        if (sent.Remove("cluster", out var value))
        {
            AddRenamed(sent, "clusters", new[] { OperationField.Parse("cluster", typeof(string), value) });
        }
    }

    private static void RenameClustersToCluster(Dictionary<string, JsonElement> sent, OperationKind kind)
    {
        if (!sent.Remove("clusters", out var value))
        {
            return;
        }

        if (OperationField.Parse("clusters", typeof(string[]), value) is not string[] { Length: 1 } names || names[0] is null)
        {
            throw OperationRefusedException.Malformed($"{kind} takes one name in cluster or clusters. Send a request for each cluster.");
        }

        AddRenamed(sent, "cluster", names[0]);
    }

    private static void AddRenamed(Dictionary<string, JsonElement> sent, string name, object value)
    {
        if (!sent.TryAdd(name, JsonSerializer.SerializeToElement(value)))
        {
            throw OperationRefusedException.Malformed("Send either cluster or clusters, not both.");
        }
    }
}
