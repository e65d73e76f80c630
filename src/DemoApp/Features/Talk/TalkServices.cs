using DemoApp.Features.Talk.Api;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Features.Talk.Setup;
using DemoApp.Features.Talk.Stories;

namespace DemoApp.Features.Talk;

/// <summary>Adds the stories, the lessons and the setup check, which all run on Operations.</summary>
internal static class TalkServices
{
    public static void AddTalk<TMeter>(this IServiceCollection services) where TMeter : class, ILessonMeter
    {
        services.AddSingleton<SetupChecker>();
        services.AddSingleton<StoryRunner>();
        services.AddSingleton<StoryMailbox>();
        services.AddSingleton<StoryQuestions>().AddHostedService(provider => provider.GetRequiredService<StoryQuestions>());
        services.AddSingleton<LessonRunner>();
        services.AddSingleton<ILessonMeter, TMeter>();
    }

    public static void MapTalk(this IEndpointRouteBuilder app)
    {
        app.MapStories();
        app.MapSetupCheck();
        app.MapLessons();
    }
}
