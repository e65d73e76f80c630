using System.Collections.Immutable;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using DemoApp.Auth;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Guidance;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Live;

/// <summary>With <c>Story:Hidden</c> and during a drill, only presenters see what was done. Everyone else has to diagnose it.</summary>
internal sealed class HiddenStory(CauseOptions options, OperationLog operations)
{
    private static readonly Lazy<JsonSerializerOptions> WithoutCause = new(() => new(LiveMessage.Options)
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { LeaveOut } },
    });

    public static JsonSerializerOptions JsonWithoutCause => WithoutCause.Value;

    public bool IsDrilling => operations.Current.Any(view => view is { IsRunning: true, Subject: OperationSubject.Drill });

    public bool IsOn => options.Hidden || IsDrilling;

    public bool IsFrom(ClaimsPrincipal? caller) => IsOn && caller?.IsPresenter() != true;

    /// <summary>Returns the serializer options that omit what the caller may not see.</summary>
    public JsonSerializerOptions JsonFor(ClaimsPrincipal? caller) => IsFrom(caller) ? JsonWithoutCause : LiveMessage.Options;

    public static OutageStatus OutageWithoutCause(IEnumerable<ClusterView> clusters) =>
        OutageStatus.From(OutageState.Find([.. clusters.Select(cluster => cluster.Diagnosis.WithoutCause())], [], default));

    /// <summary>Omits the faults, clusterRecovery and what follows from them. The rec's state still shows a recovery.</summary>
    private static void LeaveOut(JsonTypeInfo type)
    {
        if (type.Type == typeof(RecSnapshot))
        {
            type.Properties.Remove(type.Properties.Single(property => property.Name == "clusterRecovery"));
        }
        else if (type.Type == typeof(ClusterView))
        {
            type.Properties.Single(property => property.Name == "faults").Get = _ => ImmutableArray<FaultView>.Empty;
            type.Properties.Single(property => property.Name == "needsRepair").Get = _ => false;
            type.Properties.Single(property => property.Name == "next").Get = _ => NextStep.None;
            type.Properties.Single(property => property.Name == "diagnosis").Get = view => ((ClusterView)view).Diagnosis.WithoutCause();
            type.Properties.Single(property => property.Name == "lesson").Get =
                view => Projections.LessonOf(((ClusterView)view).Diagnosis.WithoutCause());
        }
    }
}
