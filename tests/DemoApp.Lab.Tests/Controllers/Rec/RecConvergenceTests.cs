using DemoApp.Lab.Controllers.Rec;
using k8s;
using Xunit;

namespace DemoApp.Lab.Tests.Controllers.Rec;

/// <summary>The operator sees only the latest state, so it must not wait for a value that somebody may have overwritten.</summary>
public sealed class RecConvergenceTests
{
    [Fact]
    public void Rec_ThatIsChangedBetweenAnyTwoSteps_ConvergesOnceItIsLeftAlone()
    {
        for (var seed = 1; seed <= Seeds.Count(few: 100, many: 500); seed++)
        {
            var random = new Random(seed);
            var cluster = new Cluster();
            Action[] steps = [cluster.Observe, cluster.Elapse, cluster.MoveOnePod];
            for (var i = 0; i < 200; i++)
            {
                steps[random.Next(steps.Length)]();
                if (random.Next(8) == 0)
                {
                    cluster.Disturb(random);
                }
            }

            for (var i = 0; i < 50; i++)
            {
                Array.ForEach(steps, step => step());
            }

            Assert.True(cluster.HasConverged, $"Seed {seed} is stuck in {cluster.State}");
        }
    }

    private sealed class Cluster
    {
        private RecStatus? status;
        private int nodes = 3;
        private bool recovery;
        private int? replicas;
        private int pods;
        private int? timer;

        public RecState State { get; private set; } = RecMemory.Of(null);

        /// <summary>A rec that has lost all nodes stays in Error until somebody asks for a recovery.</summary>
        public bool HasConverged => !recovery && (status?.State is "Error" || (status?.State is "Running" && pods == nodes));

        public void Observe() => Step(new RecInput.Observed(nodes, recovery, true, false, new(replicas, pods, pods, pods, null)));

        public void MoveOnePod() => pods += Math.Sign((replicas ?? 0) - pods);

        public void Elapse()
        {
            if (timer is { } elapsed)
            {
                timer = null;
                Step(new RecInput.Elapsed(elapsed));
            }
        }

        public void Disturb(Random random)
        {
            Action[] changes =
            [
                () => recovery = true,
                () => recovery = false,
                () => nodes = nodes == 3 ? 5 : 3,
                () => pods = random.Next(pods),
                () => replicas = random.Next(6),
                () => replicas = null,
                () => (State, timer) = (RecMemory.Of(status), null),
            ];
            changes[random.Next(changes.Length)]();
        }

        private void Step(RecInput input)
        {
            (State, var effects) = RecMachine.Step(State, input);
            foreach (var effect in effects)
            {
                switch (effect)
                {
                    case RecEffect.Show show:
                        var patch = RecStatusPatch.Of(show, status, DateTimeOffset.UnixEpoch);
                        status = KubernetesJson.Deserialize<RecStatus>(patch["status"]!.ToJsonString());
                        break;
                    case RecEffect.Scale scale:
                        replicas = scale.Nodes;
                        break;
                    case RecEffect.DeletePods:
                        pods = 0;
                        break;
                    case RecEffect.ClearRecovery:
                        recovery = false;
                        break;
                    case RecEffect.Wait wait:
                        timer = wait.Timer;
                        break;
                }
            }
        }
    }
}
