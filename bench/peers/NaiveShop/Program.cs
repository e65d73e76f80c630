using NaiveShop;
using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
// Errors are not written: a console full of stack traces would slow this peer down, and is not what is compared.
builder.Logging.SetMinimumLevel(LogLevel.Critical);
var address = builder.Configuration["Redis"] ?? throw new InvalidOperationException("Name the database with --Redis=HOST:PORT.");
IConnectionMultiplexer redis = await ConnectionMultiplexer.ConnectAsync(address);
builder.Services.AddScoped<IDatabaseAsync>(_ => redis.GetDatabase());
builder.Services.AddStackExchangeRedisCache(o => o.ConnectionMultiplexerFactory = () => Task.FromResult(redis));
builder.Services.AddScoped<Carts>();
builder.Services.AddScoped<Shop>();
builder.Services.AddRazorPages();
builder.Services.AddResponseCompression();

var app = builder.Build();
app.UseResponseCompression();
app.UseRouting();
app.UseAuthorization();
app.MapRazorPages();
await app.RunAsync();
