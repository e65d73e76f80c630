#!/usr/bin/env dotnet
#:sdk Microsoft.NET.Sdk.Web
#:package StackExchange.Redis

using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
IConnectionMultiplexer connection = await ConnectionMultiplexer.ConnectAsync(builder.Configuration.GetConnectionString("redis")!);
builder.Services.AddSingleton(connection);

var app = builder.Build();
app.MapPost("/orders/{id}", (string id, IConnectionMultiplexer redis) => redis.GetDatabase().SetAddAsync("orders", id));
app.Run();
