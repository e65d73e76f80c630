using System.Text.Json.Nodes;
using System.Threading.Channels;
using DemoApp.Lab.KubeApi;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Holds the latest writes of one cluster's clients until they are taken, and counts the calls of kubectl.</summary>
internal sealed class AuditLog(string cluster, TimeProvider time)
{
    private const int MaxWrites = 1000;

    /// <summary>Writes wait here until a drill takes them, so each must be small. Its timeline shows far less of one.</summary>
    private const int MaxFields = 50, MaxValueLength = 300;

    private const string LastApplied = "metadata.annotations.kubectl.kubernetes.io/last-applied-configuration";

    private readonly Channel<ClientWrite> writes =
        Channel.CreateBounded<ClientWrite>(new BoundedChannelOptions(MaxWrites) { FullMode = BoundedChannelFullMode.DropOldest });

    private long kubectlCalls;

    /// <inheritdoc cref="LabControl.Written"/>
    public event Action<ClientWrite>? Written;

    public long KubectlCalls => Interlocked.Read(ref kubectlCalls);

    /// <summary>The User-Agent of kubectl begins with the name of its file, as in <c>kubectl.exe/v1.34.3</c>.</summary>
    public void CountCall(string userAgent)
    {
        if (userAgent.StartsWith("kubectl", StringComparison.OrdinalIgnoreCase))
        {
            Interlocked.Increment(ref kubectlCalls);
        }
    }

    public void Add(AuditEvent audited)
    {
        var item = audited.After ?? audited.Before!;
        if (item.IsBookkeeping())
        {
            return;
        }

        var write = new ClientWrite(time.GetUtcNow(), cluster, "update", audited.Kind, item.Text("namespace"), item.Text("name"))
        {
            UserAgent = audited.UserAgent,
        };
        var described = audited switch
        {
            { Command: { } command } => write with { Verb = "exec", Command = command },
            { Before: null } => write with { Verb = "create" },
            { After: null } => audited.Before.IsDeleting() ? null : write with { Verb = "delete" },
            _ when item.IsDeleting() && !audited.Before.IsDeleting() => write with { Verb = "delete" },
            _ => write with { Fields = Diff(audited.Before, item, isSecret: audited.Kind == "Secret") },
        };
        if (described is not (null or { Verb: "update", Fields.Count: 0 }))
        {
            writes.Writer.TryWrite(described);
            Written?.Invoke(described);
        }
    }

    public IEnumerable<ClientWrite> Take()
    {
        while (writes.Reader.TryRead(out var write))
        {
            yield return write;
        }
    }

    private static Dictionary<string, string?> Diff(JsonObject before, JsonObject after, bool isSecret)
    {
        var (old, now) = (ObjectFields.Flatten(before.ToManifest()).ToArray(), ObjectFields.Flatten(after.ToManifest()).ToArray());
        var fields = new Dictionary<string, string?>(StringComparer.Ordinal);
        foreach (var (path, _) in old.Except(now))
        {
            fields[path] = null;
        }
        foreach (var (path, value) in now.Except(old))
        {
            fields[path] = isSecret ? "(hidden)" : value?[..Math.Min(value.Length, MaxValueLength)];
        }

        fields.Remove(LastApplied);
        return fields.Take(MaxFields).ToDictionary(StringComparer.Ordinal);
    }
}
