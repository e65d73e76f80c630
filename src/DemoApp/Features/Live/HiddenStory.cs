using System.Security.Claims;
using DemoApp.Auth;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Live;

/// <summary>With <c>Story:Hidden</c> and during a drill, only presenters see what was done. Everyone else has to diagnose it.</summary>
internal sealed class HiddenStory(CauseOptions options, OperationLog operations)
{
    public bool IsDrilling => operations.Current.Any(view => view is { IsRunning: true, Subject: OperationSubject.Drill });

    public bool IsOn => options.Hidden || IsDrilling;

    public bool IsFrom(ClaimsPrincipal? caller) => IsOn && caller?.IsPresenter() != true;
}
