using DemoApp.Admin;
using DemoApp.Audience;
using DemoApp.Clusters;
using DemoApp.Failures;
using DemoApp.Hosting;
using DemoApp.Hosting.Edge;
using DemoApp.Hosting.Telemetry;
using DemoApp.Live;
using DemoApp.Operations;
using DemoApp.Shop;
using DemoApp.Strategies;
using DemoApp.Testdb;
using DemoApp.Timeline;
using ShopWithoutRedis;

// The application's own Program.cs without the lab, and with everything the page would read from testdb made up: what the page costs where
// testdb costs nothing. The prober runs as ever.
var builder = WebApplication.CreateBuilder(
    new WebApplicationOptions { Args = args, ContentRootPath = ContentRoot.Find(AppContext.BaseDirectory) });
builder.AddEdge();
builder.Services.AddClusters(builder.Configuration);
builder.Services.AddTestdb(builder.Configuration);
builder.Services.AddFailures();
builder.Services.AddAudience(builder.Configuration);
builder.Services.AddShop(builder.Configuration);
builder.Services.AddOperations(builder.Configuration);
builder.Services.AddStrategies();
builder.Services.AddLive("real");
builder.Services.AddTimeline(builder.Configuration, "real", builder.Environment.ContentRootPath);
builder.Services.AddAdmin(builder.Configuration);
builder.Services.AddHosting("real");
builder.AddTelemetry();
builder.Services.AddSingleton<MadeUpShop>();

var app = builder.Build();
app.UseRequestPipeline();
var shop = app.Services.GetRequiredService<MadeUpShop>();
app.MapMethods("/", [HttpMethods.Get], shop.ShowAsync).ShortCircuit();
app.MapPost("/sites/{cluster}/cart", (RequestDelegate)shop.ChangeAsync).DisableAntiforgery().ShortCircuit();
await app.RunAsync();
