using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>Says which observed states are damage. No rule reads a command, so it does not matter how a state came about.</summary>
internal static class DamageRules
{
    private const int MaxNamedKeys = 3;

    /// <summary>Returns the changes that the lab gets over within moments, and a real cluster does not.</summary>
    /// <param name="isStopped">Whether the incident has stopped this cluster's database.</param>
    public static IEnumerable<string> FindInChange(ClusterSnapshot before, ClusterSnapshot after, bool isStopped)
    {
        if (!isStopped && Quorum.Of(before).IsReached && Quorum.IsMissing(after))
        {
            yield return $"The running database in {after.Name} lost its quorum. A real one may then stay down until it is recovered.";
        }
        if (DataSource.Database(before) is { IsPersistent: true } && DataSource.Database(after) is { IsPersistent: false })
        {
            yield return $"The database in {after.Name} lost its persistence. On a real cluster a recovery would bring it back empty.";
        }
    }

    /// <summary>Returns what the cluster needs and had before the drill, but lacks now.</summary>
    public static IEnumerable<string> FindMissing(string cluster, DrillObjects before, DrillObjects now)
    {
        // The lab keeps the data of these objects, and creates some of them again. Their uids show the deletion all the same.
        string[] deleted = [.. before.Uids.Except(now.Uids).Select(item => item.Key).Order(StringComparer.Ordinal)];
        if (deleted.Length > 0)
        {
            var cost = deleted is [DrillObjects.NodeName] ? "ends every pod on the node" : "deletes the database and its data";
            yield return $"In {cluster} you deleted {Wording.List(deleted)}. On a real cluster that {cost}.";
        }
        if (before.HasShop && !now.HasShop)
        {
            yield return $"The shop in {cluster} was left without a pod. On a real cluster that takes the shop offline.";
        }
        if (before.HasOperator && !now.HasOperator)
        {
            yield return $"The operator in {cluster} was left without a pod. On a real cluster nothing then manages the database.";
        }
        if (before.HasSecret && !now.HasSecret)
        {
            yield return $"The rec's Secret in {cluster} is gone. On a real cluster that locks the operator out of Redis Enterprise.";
        }
    }

    public static IEnumerable<string> Describe(DataLoss loss)
    {
        if (!loss.Keys.IsEmpty)
        {
            string[] names = loss.Keys.Length <= MaxNamedKeys
                ? [.. loss.Keys] : [.. loss.Keys.Take(MaxNamedKeys - 1), $"{loss.Keys.Length - MaxNamedKeys + 1} other keys"];
            yield return $"The data in {Wording.List(names.Select(name => PlainText.Of(name)))} is gone.";
        }
        if (loss.DeletedWrites > 0)
        {
            yield return $"{loss.DeletedWrites} acknowledged test writes were deleted. In production they would be customers' data.";
        }
    }

    public static string Describe(Outage outage) =>
        $"The {outage.Part} in {outage.Cluster} had been serving, and was down for {Wording.Elapsed(Math.Round(outage.Seconds))}.";
}
