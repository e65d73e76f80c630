using System.Text.Json;
using DemoApp.Auth;
using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using ModelContextProtocol;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp;

/// <summary>Who may call a tool. Other callers do not see it in the list, and get an explanation if they call it anyway.</summary>
internal enum ToolAccess
{
    Everyone,
    Presenters,

    /// <summary>Everyone, unless the cause of an outage is hidden from them.</summary>
    UnlessHidden,

    /// <summary>Everyone, but only while <c>Story:Hidden</c> is on.</summary>
    HiddenStoryOnly,
}

/// <summary>Restricts all tools of a class.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ToolAccessAttribute(ToolAccess access) : Attribute
{
    public ToolAccess Access => access;
}

/// <summary>Enforces <see cref="ToolAccess"/>, and turns exceptions into error results that an assistant can act on.</summary>
internal sealed partial class McpToolFilter(HiddenStory story, ILogger<McpToolFilter> logger)
{
    private const string SignIn =
        "Only the presenter can do this. Ask the user to add the header \"Authorization: Bearer PASSCODE\" to this server in the settings "
        + "of the assistant. The passcode is the setting Presenter:Passcode, or was printed when DemoApp started.";

    private const string Hidden = "What was done is hidden. Find the cause by what can be observed, and hand it in with submit_finding.";
    private const string NothingHidden = "Nothing is hidden: list_operations says what was done.";

    public void AddTo(McpRequestFilters filters)
    {
        filters.ListToolsFilters.Add(next => async (request, ct) =>
        {
            var listed = await next(request, ct);
            var all = request.Server.ServerOptions.ToolCollection!;
            listed.Tools =
                [.. listed.Tools.Where(tool => all.TryGetPrimitive(tool.Name, out var known) && CheckAccess(known, request) is null)];
            return listed;
        });
        filters.CallToolFilters.Add(next => (request, ct) => CheckAccess(request.MatchedPrimitive, request) is { } denial
            ? ValueTask.FromResult(Error(denial)) : CallAsync(next, request, ct));
    }

    private async ValueTask<CallToolResult> CallAsync(
        McpRequestHandler<CallToolRequestParams, CallToolResult> tool, RequestContext<CallToolRequestParams> request, CancellationToken ct)
    {
        try
        {
            return await tool(request, ct);
        }
        catch (OperationRefusedException e)
        {
            return Error($"{e.Refusal.Title}: {e.Refusal.Detail}");
        }
        catch (JsonException e)
        {
            return Error($"The argument {e.Path?.TrimStart('$', '.')} is not of the type that the tool's schema names.");
        }
        catch (ArgumentException e)
        {
            return Error($"The arguments do not fit the tool's schema. {e.Message}");
        }
        catch (Exception e) when (e is not (McpProtocolException or OperationCanceledException))
        {
            Log.Failed(logger, request.Params?.Name, e);
            return Error("This is a bug in DemoApp. Its log says more.");
        }
    }

    /// <returns>Why the caller may not use the tool, or null if it may.</returns>
    private string? CheckAccess<T>(IMcpServerPrimitive? tool, RequestContext<T> request)
    {
        var user = request.User;
        return tool?.Metadata.OfType<ToolAccessAttribute>().FirstOrDefault()?.Access switch
        {
            ToolAccess.Presenters when user?.IsPresenter() != true =>
                user?.MissingRight() is { } missing ? $"Not allowed: {missing}." : SignIn,
            ToolAccess.UnlessHidden when story.IsFrom(user) => Hidden,
            ToolAccess.HiddenStoryOnly when !story.IsOn => NothingHidden,
            _ => null,
        };
    }

    private static CallToolResult Error(string message) => new() { IsError = true, Content = [new TextContentBlock { Text = message }] };

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "The assistants' tool {Tool} failed")]
        public static partial void Failed(ILogger logger, string? tool, Exception error);
    }
}
