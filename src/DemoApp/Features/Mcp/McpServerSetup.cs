using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using DemoApp.Features.Mcp.Tools;
using DemoApp.Platform;
using Microsoft.Extensions.AI;
using ModelContextProtocol.AspNetCore;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp;

/// <summary>
/// The protocol's library with services of its own; the tools use the program's. Nothing is remembered between two requests, so each may reach
/// another replica.
/// </summary>
internal static class McpServerSetup
{
    private static readonly Type[] Tools = [typeof(StatusTools), typeof(HistoryTools), typeof(OperationTools), typeof(FindingTools)];

    /// <summary>Never part of a page, and read by people too.</summary>
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(), new ShortTimeConverter() },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    /// <param name="program">The program's own services.</param>
    public static RequestDelegate Build(IServiceProvider program)
    {
        var services = new ServiceCollection();
        services.AddSingleton(program.GetRequiredService<ILoggerFactory>()).AddLogging();
        services.AddSingleton(program.GetRequiredService<IHostApplicationLifetime>());
        // The options are made anew for each request, the tools once.
        var tools = Tools.SelectMany(ToolsOf).ToArray();
        var border = ActivatorUtilities.CreateInstance<McpToolFilter>(program);
        services.AddMcpServer(options =>
        {
            options.ServerInfo = new Implementation { Name = "DemoApp", Version = VersionInfo.Own.Version };
            options.ToolCollection = [.. tools];
            border.Guard(options.Filters.Request);
        }).WithHttpTransport(transport =>
        {
            transport.SessionMode = HttpServerSessionMode.Stateless;
            transport.ConfigureSessionOptions = (http, options, _) =>
            {
                options.ServerInstructions = Instructions.For(http);
                return Task.CompletedTask;
            };
        });
        var routes = new Routes(services.BuildServiceProvider());
        routes.MapMcp();
        return routes.DataSources.SelectMany(source => source.Endpoints).Single().RequestDelegate!;
    }

    private static IEnumerable<McpServerTool> ToolsOf(Type type) =>
        from method in type.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
        where method.IsDefined(typeof(McpServerToolAttribute))
        select McpServerTool.Create(
            method, call => ActivatorUtilities.CreateInstance(call.Services!, type),
            new() { SerializerOptions = Json, SchemaCreateOptions = new AIJsonSchemaCreateOptions { TransformSchemaNode = OperationSchema.Add } });

    /// <summary>Where the library puts its one endpoint. The program's own routing leads there.</summary>
    private sealed class Routes(IServiceProvider services) : IEndpointRouteBuilder
    {
        public IServiceProvider ServiceProvider => services;

        public ICollection<EndpointDataSource> DataSources { get; } = [];

        public IApplicationBuilder CreateApplicationBuilder() => new ApplicationBuilder(services);
    }
}
