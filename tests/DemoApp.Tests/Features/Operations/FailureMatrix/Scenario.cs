using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>One row of the matrix: a request, and what happens around it in every run.</summary>
internal sealed record Scenario(string Name, OperationRequest Request)
{
    public const string A = "demo-clustera";
    public const string B = "demo-clusterb";

    private static readonly BreakRequest Break = new([A]);
    private static readonly FederateRequest Federate = new([A]);
    private static readonly FaultRequest Fault = new([A], "slow");

    /// <summary>The operations that run first, undisturbed, so that the request has work to do.</summary>
    public OperationRequest[] Setup { get; init; } = [];

    /// <summary>Whether the stop is pressed during the first change, so that the stop and the rollback make their calls.</summary>
    public bool IsStopped { get; init; }

    /// <summary>Whether the time limit passes before the stop is lifted.</summary>
    public bool StopOutlastsLimit { get; init; }

    /// <summary>A command that the undisturbed run has to execute. It shows that the setup leads to the intended path.</summary>
    public string? Command { get; init; }

    /// <summary>Leaves out the calls that another scenario covers.</summary>
    public Func<ApiCall, bool> Covers { get; init; } = _ => true;

    /// <summary>
    /// Has the example of every kind, so a new kind needs a line here only if it cannot start on healthy clusters. A drill is left out,
    /// because it keeps its state in the lab's own process, where no other replica can take it over.
    /// </summary>
    public static IEnumerable<Scenario> All =>
    [
        .. OperationKinds.All.Where(kind => kind is not DrillKind).Select(kind => new Scenario(kind.Name, kind.Example([A, B]))
        {
            Setup = kind switch
            {
                RepairKind => [Break],
                UnfederateKind => [Federate],
                EndFaultKind => [Fault],
                ResetKind => [Federate, Fault],
                _ => [],
            },
            Command = kind is RepairKind ? "rladmin recover db testdb only_configuration" : null,

            // A story's acts are scenarios of their own, so it is perturbed only at its own objects and where it starts an act.
            Covers = call => kind.Subject != OperationSubject.Story
                || call.Target.Contains("story", StringComparison.Ordinal) || call is { IsRecord: true, Method: "POST" },
        }),
        new("break with a limit", new BreakRequest([A], TimeLimit: "120", Then: "repair"))
        {
            Covers = call => call.IsRecord && !call.Purpose.StartsWith("break", StringComparison.Ordinal),
        },
        new("repair from disk", new RepairRequest(A))
        {
            Setup = [new FaultRequest([A], "linkCut"), Break],
            Command = "rladmin recover all",
            Covers = call => call.IsChange,
        },
        new("reset after a break", ResetKind.Request) { Setup = [Break], Covers = call => call.IsChange },
        new("stopped break", new BreakRequest([A], TimeLimit: "3600", Then: "federate")) { IsStopped = true },
        new("stopped fault", Fault) { IsStopped = true },
        new("stopped scale", new ScaleRequest(A, 5)) { IsStopped = true },
    ];

    public static Scenario Named(string name) => All.Single(scenario => scenario.Name == name);

    /// <summary>A scenario that is stopped anyway has no caller left, and gets no second stop.</summary>
    public bool Includes(Perturbation perturbation) =>
        Covers(perturbation.Call) && !(IsStopped && (perturbation.HasPeer || perturbation.Mishap is Mishap.Stop or Mishap.CallerLeaves));
}
