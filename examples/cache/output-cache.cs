#!/usr/bin/env dotnet
#:sdk Microsoft.NET.Sdk.Web
#:package Microsoft.AspNetCore.OutputCaching.StackExchangeRedis
#:package StackExchange.Redis

using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
var options = ConfigurationOptions.Parse(builder.Configuration.GetConnectionString("redis")!);
options.SyncTimeout = options.AsyncTimeout = 400;
options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
options.ReconnectRetryPolicy = new LinearRetry(500);
options.ConnectRetry = 1;
options.ConnectTimeout = 1000;
builder.Services.AddOutputCache().AddStackExchangeRedisOutputCache(cache => cache.ConfigurationOptions = options);

var app = builder.Build();
app.UseOutputCache();
app.MapGet("/products/{id}", (string id) => $"Product {id}").CacheOutput();
app.Run();
