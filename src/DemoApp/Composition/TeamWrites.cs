using System.Threading.Channels;
using DemoApp.Features.Drill;
using DemoApp.Features.Workshop;
using DemoApp.Kubernetes;
using DemoApp.Lab.Hosting;

namespace DemoApp.Composition;

/// <summary>Collects what a team writes to its lab, and finds the lab's own objects that it has deleted. It has one reader.</summary>
internal sealed class TeamWrites(LabControl lab) : ITeamLab
{
    private const int MaxWrites = 1000;

    private static readonly TimeSpan SurveyInterval = TimeSpan.FromSeconds(1);

    private readonly Channel<ClientWrite> writes =
        Channel.CreateBounded<ClientWrite>(new BoundedChannelOptions(MaxWrites) { FullMode = BoundedChannelFullMode.DropOldest });

    /// <summary>A survey compares all objects, so one is due only at the start, after a deletion, and while an object is lost.</summary>
    private DateTimeOffset? nextSurvey = DateTimeOffset.MinValue;
    private string? lost;

    public bool SeesKubectl => lab.HasFirstState;

    public long KubectlCalls => lab.KubectlCalls;

    public void RecordWrites() => lab.Written += write =>
    {
        if (write.UserAgent != ApiConnection.UserAgent)
        {
            writes.Writer.TryWrite(write);
        }
    };

    public List<ClusterWrite> TakeWrites()
    {
        List<ClusterWrite> taken = [];
        while (writes.Reader.TryRead(out var write))
        {
            taken.Add(DrillLab.ToClusterWrite(write));
            if (write.Verb == "delete")
            {
                // A controller may bring the object back.
                nextSurvey = write.At + Attempt.GracePeriod;
            }
        }
        return taken;
    }

    public string? FindLost(DateTimeOffset now)
    {
        if (!lab.Ready.IsCompleted)
        {
            nextSurvey = now + Attempt.GracePeriod;
        }
        if (now >= nextSurvey && lab.HasFirstState)
        {
            var missing = lab.CompareWithFirstState().FirstOrDefault(change => change.Action == ObjectAction.Create);
            lost = missing is null ? null : Describe(missing);
            nextSurvey = missing is null ? null : now + SurveyInterval;
        }
        return lost;
    }

    /// <summary>A rec has the name of its cluster.</summary>
    private static string Describe(ObjectChange missing) =>
        missing.Name == missing.Cluster ? missing.Description : $"{missing.Description} in {missing.Cluster}";
}
