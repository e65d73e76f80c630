using DemoApp.Features.Room.Desk;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Room;

/// <summary>Adds the questions, the experiment, the phones' card and the desk.</summary>
internal static class RoomServices
{
    public static void AddRoom(this IServiceCollection services)
    {
        services.AddSingleton<RoomPredictions>();
        services.AddSingleton<PredictionObserver>();
        services.AddSingleton<ExperimentRunner>();
        services.AddSingleton<TestClients>();
        services.AddSingleton<ExperimentObserver>();
        services.AddSingleton<DeskService>();
        services.AddSingleton<DeskObserver>();
        services.AddSingleton<ExperimentFollower>();
        services.AddHostedService(provider => provider.GetRequiredService<ExperimentFollower>());
        services.AddSingleton<RoomExchange>();
        services.AddSingleton<AttendeeAnswers>();
        services.AddSingleton<RoomCards>();
    }

    public static void MapRoom(this IEndpointRouteBuilder app)
    {
        app.MapAnswers();
        app.MapExperiment();
        app.MapDesk();
    }
}
