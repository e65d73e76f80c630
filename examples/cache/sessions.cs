#!/usr/bin/env dotnet
#:sdk Microsoft.NET.Sdk.Web
#:package Microsoft.Extensions.Caching.StackExchangeRedis
#:package StackExchange.Redis

using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
var options = ConfigurationOptions.Parse(builder.Configuration.GetConnectionString("redis")!);
options.SyncTimeout = options.AsyncTimeout = 400;
options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
options.ReconnectRetryPolicy = new LinearRetry(500);
options.ConnectRetry = 1;
options.ConnectTimeout = 1000;
builder.Services.AddStackExchangeRedisCache(cache => cache.ConfigurationOptions = options).AddSession();

var app = builder.Build();
app.UseSession();
app.MapPost("/cart/{id}", async (string id, HttpContext http) =>
{
    await http.Session.LoadAsync();
    http.Session.SetString("cart", id);
    await http.Session.CommitAsync();
});
app.Run();
