using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Talk.Stories;

namespace DemoApp.Composition;

/// <summary>Gives the classes that have moved their released log categories, because users filter and search their logs by those.</summary>
internal static class ReleasedLoggers
{
    public static void AddReleasedLoggers(this IServiceCollection services)
    {
        Keep<EmergencyStop>("DemoApp.Features.Operations");
        Keep<OperationAudit>("DemoApp.Features.Operations");
        Keep<OperationReconciler>("DemoApp.Features.Operations");
        Keep<OperationRunner>("DemoApp.Features.Operations");
        Keep<PendingRoutes>("DemoApp.Features.Operations");
        Keep<TimeLimitController>("DemoApp.Features.Operations.Limits");
        Keep<TakeoverController>("DemoApp.Features.Operations.Storage");
        Keep<StoryRunner>("DemoApp.Features.Operations.Stories");

        void Keep<T>(string formerNamespace) => services.AddSingleton<ILogger<T>>(provider =>
            new NamedLogger<T>(provider.GetRequiredService<ILoggerFactory>().CreateLogger($"{formerNamespace}.{typeof(T).Name}")));
    }

    private sealed class NamedLogger<T>(ILogger inner) : ILogger<T>
    {
        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            inner.Log(logLevel, eventId, state, exception, formatter);
    }
}
