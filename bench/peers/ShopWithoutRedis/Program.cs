using DemoApp.Auth;
using DemoApp.Composition;
using DemoApp.Features.Applications;
using DemoApp.Features.Audience;
using DemoApp.Features.Drill;
using DemoApp.Features.Live;
using DemoApp.Features.Monitoring.Telemetry;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports;
using DemoApp.Features.Shop;
using DemoApp.Features.Strategies;
using DemoApp.Features.Workshop;
using DemoApp.Kubernetes;
using DemoApp.Platform.Draining;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Files;
using DemoApp.Redis;
using ShopWithoutRedis;

// The application's own Program.cs without the lab, and with everything the page would read from testdb made up: what the page costs where
// testdb costs nothing. The prober runs as ever.
var builder = WebApplication.CreateBuilder(
    new WebApplicationOptions { Args = args, ContentRootPath = ContentRoot.Find(AppContext.BaseDirectory) });
builder.AddEdge();
builder.Services.AddClusters(builder.Configuration);
builder.Services.AddTestdb(builder.Configuration);
builder.Services.AddApplications();
builder.Services.AddFailures();
builder.Services.AddAudience(builder.Configuration);
builder.Services.AddShop(builder.Configuration);
builder.Services.AddOperations(builder.Configuration);
builder.Services.AddDrill(builder.Configuration);
builder.Services.AddStrategies();
builder.Services.AddWorkshop(builder.Configuration);
builder.Services.AddLive();
builder.Services.AddTimeline(builder.Configuration, builder.Environment.ContentRootPath);
builder.Services.AddAuth(builder.Configuration);
builder.Services.AddDrain(builder.Configuration);
builder.Services.AddHosting();
builder.AddTelemetry();
builder.Services.AddSingleton<MadeUpShop>();

var app = builder.Build();
app.UseRequestPipeline();
var shop = app.Services.GetRequiredService<MadeUpShop>();
app.MapMethods("/", [HttpMethods.Get], shop.ShowAsync).ShortCircuit();
app.MapPost("/sites/{cluster}/cart", (RequestDelegate)shop.ChangeAsync).DisableAntiforgery().ShortCircuit();
await app.RunAsync();
