extern alias shop;

using DemoApp.Cli;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Files;
using ShopWithoutRedis;

// This is the application, whose page and cart have made-up data in place of testdb's. It shows what the page costs without Redis.
var start = new StartOptions(AppFolders.Find(AppContext.BaseDirectory), args, Room: false);
var app = shop::Program.Build(start, builder => builder.Services.AddSingleton<MadeUpShop>());
var madeUp = app.Services.GetRequiredService<MadeUpShop>();

// The lower order wins over the application's endpoints for the same paths.
var pages = app.MapGroup("").WithOrder(-1);
pages.MapGet("/", (RequestDelegate)madeUp.ShowAsync).HasNoPrivateText().ShortCircuit();
pages.MapPost("/sites/{cluster}/cart", (RequestDelegate)madeUp.ChangeAsync).DisableAntiforgery().HasNoPrivateText().ShortCircuit();
await app.RunAsync();
