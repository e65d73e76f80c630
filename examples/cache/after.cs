#!/usr/bin/env dotnet
#:sdk Microsoft.NET.Sdk.Web
#:package Microsoft.Extensions.Caching.Hybrid
#:package Microsoft.Extensions.Caching.StackExchangeRedis
#:package StackExchange.Redis

using Microsoft.Extensions.Caching.Hybrid;
using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
var options = ConfigurationOptions.Parse(builder.Configuration.GetConnectionString("redis")!);
options.SyncTimeout = options.AsyncTimeout = 400;
options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
options.ReconnectRetryPolicy = new LinearRetry(500);
options.ConnectRetry = 1;
options.ConnectTimeout = 1000;
builder.Services.AddStackExchangeRedisCache(cache => cache.ConfigurationOptions = options);
builder.Services.AddHybridCache();

var app = builder.Build();
app.MapGet("/products/{id}", async (string id, HybridCache cache) =>
    await cache.GetOrCreateAsync($"product:{id}", _ => ValueTask.FromResult($"Product {id}")));
app.Run();
