using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Desk;

/// <summary>The desk's rounds, and the slides that fit them. The rules have no clock and no I/O.</summary>
/// <param name="Facts">The last observation of the round's cluster.</param>
/// <param name="Ended">The round of the last outage that is over.</param>
internal sealed record DeskState(DeskRound Round, PredictionFacts Facts, DeskRound? Ended = null)
{
    /// <summary>Nobody has to answer, so every question counts as seen, and has its result.</summary>
    private static readonly ImmutableArray<string> Seen = [.. Slide.All.Select(slide => slide.Id)];

    /// <summary>The act that the listed slides come before.</summary>
    public Act Before => Round switch
    {
        { BeganAt: null } => Act.Break,
        // The first question stays open while the pods are gone.
        { Asked: [{ State: PredictionState.Open }] } when Facts.Cluster.OpenIncident is { Recovery: true } => Act.Break,
        _ when Facts.Cluster.Facts.IsRerouted => Act.Repair,
        _ => Act.Federate,
    };

    /// <summary>The experiments that can be sent now.</summary>
    public IEnumerable<ExperimentSlide> Experiments => ListSlides().OfType<ExperimentSlide>();

    /// <summary>The slide that the guide stops at: an open question, or an experiment without a result.</summary>
    public Slide? Next => ListSlides().FirstOrDefault(IsStop);

    /// <summary>The question whose result the guide has reached. The second result follows the experiment that shows it.</summary>
    public Question? Reached => ListSlides().TakeWhile(slide => !IsStop(slide)).OfType<ResultSlide>().LastOrDefault()?.Question;

    /// <summary>The round as its user may read it. The probes decide the second question before the experiment has shown it.</summary>
    public DeskRound Revealed
    {
        get
        {
            if (Reached == Question.Connections || Round.FindSample(ExperimentSlide.OneConnection).Count > 0)
            {
                return Round;
            }
            return Round with { Asked = Round.Asked.RemoveAll(asked => asked.Id == Question.Connections.Id && asked.HasEnded) };
        }
    }

    /// <summary>While connections are merely refused, the outage has not got to what the experiments are about.</summary>
    private bool IsStuck => !Facts.HasRemedy && Facts.Cluster switch
    {
        { Phase: ClusterPhase.AwaitingRepair } => true,
        var cluster => cluster.Facts.Database == TestdbStatus.Silent && cluster.IsInOutage(Facts.At),
    };

    /// <param name="cluster">The cluster that the outage is in, or else the one that the guide offers to break.</param>
    /// <param name="asks">Whether the questions are turned on.</param>
    public static DeskState Follow(DeskState? state, string cluster, Func<string, PredictionFacts> observe, bool asks)
    {
        var (round, ended) = (state?.Round ?? new(cluster), state?.Ended);
        var facts = observe(round.BeganAt is null ? cluster : round.Cluster);
        if (round.BeganAt is not null && facts.Cluster.OpenIncident is null)
        {
            (round, ended) = End(round, facts, ended);
            facts = observe(cluster);
        }
        if (round.BeganAt is null)
        {
            round = round with { Cluster = cluster, BeganAt = facts.Cluster.OpenIncident?.BeganAt };
        }
        return new(asks ? round with { Asked = PredictionRules.Next(round.Asked, facts) } : round, facts, ended);
    }

    private static (DeskRound Next, DeskRound? Ended) End(DeskRound round, PredictionFacts facts, DeskRound? earlier)
    {
        // An incident that deleted no pods, such as a slow probe, has not answered the first question.
        if (round is { Asked: [] or [{ State: PredictionState.Open, HasLostPods: false }], Sent.IsEmpty: true })
        {
            return (round with { BeganAt = null }, earlier);
        }

        // The next round asks at once, because its outage may already have begun.
        ImmutableArray<Prediction> asked = round.Asked is [] ? [] : [new(Question.Pods.Id, PredictionState.Open, facts.At)];
        return (new(round.Cluster) { Asked = asked }, round with { Asked = PredictionRules.Stop(round.Asked, facts.At) });
    }

    private IEnumerable<Slide> ListSlides() =>
        Slide.All.Where(slide => slide.Before == Before && IsOffered(slide) && slide.Fits(Facts, Round.Asked, Seen));

    private bool IsOffered(Slide slide) => slide switch
    {
        ExperimentSlide experiment => experiment.Desk is not null && IsStuck,
        // A shop that has failed over shows neither answer.
        QuestionSlide => !Facts.Cluster.Facts.IsRerouted,
        _ => true,
    };

    private bool IsStop(Slide slide) =>
        slide is QuestionSlide || (slide is ExperimentSlide experiment && Round.FindSample(experiment).Count == 0);
}
