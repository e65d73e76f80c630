using System.Text.Json;
using DemoApp.Auth;
using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using ModelContextProtocol;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp;

/// <summary>Whom a tool is for. Others do not see it listed, and are told what to do when they call it.</summary>
internal enum ToolAudience
{
    Everyone,
    Presenters,

    /// <summary>Everyone, unless the cause of an outage is hidden from them.</summary>
    WhoMayKnow,

    /// <summary>Everyone, while causes are hidden.</summary>
    Finders,
}

/// <summary>For all tools of a class.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ToolsForAttribute(ToolAudience users) : Attribute
{
    public ToolAudience Users => users;
}

/// <summary>Between the tools and their callers: who may call what, and each refusal as a sentence.</summary>
internal sealed partial class McpToolFilter(HiddenStory story, ILogger<McpToolFilter> logger)
{
    private const string SignIn =
        "Only the presenter can do this. Ask the user to add the header \"Authorization: Bearer PASSCODE\" to this server in the settings of the "
        + "assistant. The passcode is the setting Presenter:Passcode, or was printed when DemoApp started.";

    private const string Hidden = "What was done is hidden. Find the cause by what can be observed, and hand it in with submit_finding.";
    private const string NothingHidden = "Nothing is hidden: list_operations says what was done.";

    public void Guard(McpRequestFilters filters)
    {
        filters.ListToolsFilters.Add(next => async (request, ct) =>
        {
            var listed = await next(request, ct);
            var all = request.Server.ServerOptions.ToolCollection!;
            listed.Tools = [.. listed.Tools.Where(tool => all.TryGetPrimitive(tool.Name, out var known) && Refusal(known, request) is null)];
            return listed;
        });
        filters.CallToolFilters.Add(next => (request, ct) => Refusal(request.MatchedPrimitive, request) is { } refusal
            ? ValueTask.FromResult(Refused(refusal)) : CallAsync(next, request, ct));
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
            return Refused($"{e.Refusal.Title}: {e.Refusal.Detail}");
        }
        catch (JsonException e)
        {
            return Refused($"The argument {e.Path?.TrimStart('$', '.')} is not of the type that the tool's schema names.");
        }
        catch (ArgumentException e)
        {
            return Refused($"The arguments do not fit the tool's schema. {e.Message}");
        }
        catch (Exception e) when (e is not (McpProtocolException or OperationCanceledException))
        {
            Log.Failed(logger, request.Params?.Name, e);
            return Refused("This is a bug in DemoApp. Its log says more.");
        }
    }

    /// <returns>Null: the caller may use it.</returns>
    private string? Refusal<T>(IMcpServerPrimitive? tool, RequestContext<T> request)
    {
        var user = request.User;
        return tool?.Metadata.OfType<ToolsForAttribute>().FirstOrDefault()?.Users switch
        {
            ToolAudience.Presenters when user?.IsPresenter() != true => user?.MissingRight() is { } missing ? $"Not allowed: {missing}." : SignIn,
            ToolAudience.WhoMayKnow when story.IsFrom(user) => Hidden,
            ToolAudience.Finders when !story.IsOn => NothingHidden,
            _ => null,
        };
    }

    private static CallToolResult Refused(string why) => new() { IsError = true, Content = [new TextContentBlock { Text = why }] };

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "The assistants' tool {Tool} failed")]
        public static partial void Failed(ILogger logger, string? tool, Exception error);
    }
}
