using System.Security.Claims;
using DemoApp.Auth;

namespace DemoApp.Features.Operations.Model;

/// <summary>
/// Decides who may see the cause of an outage. With <c>Story:Hidden</c> and during a drill, only presenters may, and everyone else has to
/// diagnose it. An endpoint either declares <c>RevealsCause()</c>, or gives such a caller the <c>WithoutCause()</c> of its view.
/// </summary>
internal sealed class HiddenStory(CauseOptions options, OperationLog operations)
{
    public bool IsDrilling => operations.Current.Any(operation => operation is { IsRunning: true, Subject: OperationSubject.Drill });

    public bool IsOn => options.Hidden || IsDrilling;

    public bool IsHiddenFrom(ClaimsPrincipal? caller) => IsOn && caller?.IsPresenter() != true;

    /// <summary>Replaces a probe's detail, which may quote the database's own reason, such as its full memory.</summary>
    public static string? HideDetail(string? detail) => detail is null ? null : "does not serve, and the cause is hidden";
}
