#!/usr/bin/env dotnet
#:sdk Microsoft.NET.Sdk.Web
#:package Microsoft.Extensions.Caching.StackExchangeRedis
#:package StackExchange.Redis

using Microsoft.Extensions.Caching.Distributed;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddStackExchangeRedisCache(cache => cache.Configuration = builder.Configuration.GetConnectionString("redis"));

var app = builder.Build();
app.MapGet("/products/{id}", async (string id, IDistributedCache cache) =>
{
    var product = await cache.GetStringAsync($"product:{id}");
    if (product is null)
    {
        product = $"Product {id}";
        await cache.SetStringAsync($"product:{id}", product);
    }
    return product;
});
app.Run();
