using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using DemoApp.Auth;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Options;

namespace DemoApp.Features.Live;

/// <summary>Setting <c>Story:Hidden</c>: what was done to a cluster is for presenters to know. Everyone else finds out by what is observed.</summary>
internal sealed record HiddenStory(bool IsOn)
{
    private const string Setting = "Story:Hidden";

    private static readonly Lazy<JsonSerializerOptions> WithoutCause = new(() => new(LiveMessage.Options)
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { LeaveOut } },
    });

    public bool IsFrom(ClaimsPrincipal? caller) => IsOn && caller?.IsPresenter() != true;

    /// <summary>How views are written for a caller.</summary>
    public JsonSerializerOptions JsonFor(ClaimsPrincipal? caller) => IsFrom(caller) ? WithoutCause.Value : LiveMessage.Options;

    /// <exception cref="OptionsValidationException">It is neither true nor false.</exception>
    public static HiddenStory Read(IConfiguration configuration) => configuration[Setting]?.Trim() switch
    {
        null or "" => new(false),
        var text when bool.TryParse(text, out var value) => new(value),
        var text => throw new OptionsValidationException(Setting, typeof(HiddenStory), [$"{Setting} is '{text}'. Use true or false."]),
    };

    /// <summary>The order to recover is how a cluster is broken. That it recovers can be seen by its state.</summary>
    private static void LeaveOut(JsonTypeInfo type)
    {
        if (type.Type == typeof(RecSnapshot))
        {
            type.Properties.Remove(type.Properties.Single(property => property.Name == "clusterRecovery"));
        }
    }
}
