using System.Text.Json.Nodes;
using DemoApp.Features.Shop.Catalog;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Features.Shop;

/// <summary>Gives the cart's call real products as examples, so that "Try it out" in Swagger UI works.</summary>
internal sealed class ShopExamplesFilter : IOperationFilter
{
    public void Apply(OpenApiOperation operation, OperationFilterContext context)
    {
        var isShopCall = context.MethodInfo?.DeclaringType == typeof(ShopApi);
        if (isShopCall && operation.RequestBody?.Content?["application/json"] is OpenApiMediaType cartChange)
        {
            cartChange.Examples = Catalogue.Products.ToDictionary(product => product.Id, CreateExample);
        }
    }

    private static IOpenApiExample CreateExample(Product product) => new OpenApiExample
    {
        Summary = $"Add one {product.Name}",
        Value = new JsonObject { ["product"] = product.Id, ["quantity"] = 1 },
    };
}
