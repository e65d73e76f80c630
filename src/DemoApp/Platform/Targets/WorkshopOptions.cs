using DemoApp.Platform.Settings;

namespace DemoApp.Platform.Targets;

/// <summary>Section <c>Workshop</c>.</summary>
internal sealed record WorkshopOptions
{
    public const string Section = "Workshop";
    private const int MaxNameLength = 63;

    /// <summary>The team whose lab this is. It is empty in any other lab.</summary>
    public string Team { get; init; } = "";

    public bool IsTeam => Team != "";

    public static void AddTo(IServiceCollection services, IConfiguration configuration) => services
        .AddOptions<WorkshopOptions>()
        .BindAndValidate(configuration.GetSection(Section))
        .Validate(options => options.FindErrors(configuration))
        .ValidateOnStart();

    private IEnumerable<string> FindErrors(IConfiguration configuration)
    {
        if (!IsTeam)
        {
            yield break;
        }
        if (string.IsNullOrWhiteSpace(Team) || TypedText.Clean(Team, MaxNameLength) != Team)
        {
            yield return $"Workshop:Team is no name. Use one line of up to {MaxNameLength} characters, such as team-3.";
        }
        if (Target.IsNamedIn(configuration))
        {
            yield return "Workshop:Team works only with the lab, because the handout breaks a cluster. Remove it, or name no cluster.";
        }
        if (bool.TryParse(configuration["Story:Hidden"], out var isHidden) && isHidden)
        {
            yield return "Workshop:Team excludes Story:Hidden, because a team's progress shows everybody what it broke. Remove one of them.";
        }
    }
}
