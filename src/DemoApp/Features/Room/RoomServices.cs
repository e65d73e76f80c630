using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Room;

/// <summary>Adds the questions, the experiment and the phones' card.</summary>
internal static class RoomServices
{
    public static void AddRoom(this IServiceCollection services)
    {
        services.AddSingleton<RoomPredictions>();
        services.AddSingleton<PredictionObserver>();
        services.AddSingleton<ExperimentRunner>();
        services.AddSingleton<TestClients>();
        services.AddSingleton<ExperimentObserver>();
        services.AddHostedService<ExperimentFollower>();
        services.AddSingleton<RoomExchange>();
        services.AddSingleton<AttendeeAnswers>();
        services.AddSingleton<RoomCards>();
    }

    public static void MapRoom(this IEndpointRouteBuilder app)
    {
        app.MapAnswers();
        app.MapExperiment();
    }
}
