#!/usr/bin/env dotnet
#:sdk Microsoft.NET.Sdk.Web
#:package StackExchange.Redis

using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
var options = ConfigurationOptions.Parse(builder.Configuration.GetConnectionString("redis")!);
options.SyncTimeout = options.AsyncTimeout = 400;
options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
options.ReconnectRetryPolicy = new LinearRetry(500);
options.ConnectRetry = 1;
options.ConnectTimeout = 1000;
options.AbortOnConnectFail = false;
IConnectionMultiplexer connection = await ConnectionMultiplexer.ConnectAsync(options);
builder.Services.AddSingleton(connection);

var app = builder.Build();
app.MapPost("/orders/{id}", (string id, IConnectionMultiplexer redis) => redis.GetDatabase().SetAddAsync("orders", id));
app.Run();
