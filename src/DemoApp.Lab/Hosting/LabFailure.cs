using DemoApp.Lab.Database;
using DemoApp.Lab.Network;
using k8s.Autorest;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// Stops the host when the lab cannot run, and keeps the reason for the program's exit code. A host ends as if all were well after a
/// background service has thrown (dotnet/runtime#67146).
/// </summary>
public sealed partial class LabFailure
{
    private readonly ILogger logger;
    private readonly IHostApplicationLifetime lifetime;

    internal LabFailure(ILogger logger, IHostApplicationLifetime lifetime) => (this.logger, this.lifetime) = (logger, lifetime);

    /// <summary>Why the lab has stopped the program, or null if it has not.</summary>
    public string? Reason { get; private set; }

    internal void StopProgram(Exception error)
    {
        var problem = error is HttpOperationException { Response.Content: { Length: > 0 } body } ? body : error.Message;
        // A user can correct these errors. Any other is a bug, whose report needs the stack trace.
        var isExpected =
            error is DatabaseStartException or PortTakenException or IOException or HttpRequestException or HttpOperationException;
        LogFailed(logger, problem, isExpected ? null : error);
        Reason ??= problem;
        lifetime.StopApplication();
    }

    [LoggerMessage(EventName = "Failed", Level = LogLevel.Critical, Message = "Lab: {Problem}")]
    private static partial void LogFailed(ILogger logger, string problem, Exception? error);
}
