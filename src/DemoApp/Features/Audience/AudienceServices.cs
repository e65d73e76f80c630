using DemoApp.Platform.Errors;
using DemoApp.Platform.Settings;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace DemoApp.Features.Audience;

internal static class AudienceServices
{
    /// <summary>Who sees what: the outcome of every attendee's last request, and what became of their writes.</summary>
    public static IServiceCollection AddAudience(this IServiceCollection services, IConfiguration configuration)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.AddOptions<AudienceOptions>().BindAndValidate(configuration.GetSection("Audience")).ValidateOnStart();
        services.AddSingleton<RefreshRate>();
        services.AddSingleton<RoomNotice>();
        services.AddSingleton<AttendeeRoster>();
        services.AddSingleton<AudienceView>();
        return services;
    }
}
