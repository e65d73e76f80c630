using System.Text.Json.Nodes;
using DemoApp.Features.Shop.Catalog;
using DemoApp.Redis;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Features.Shop;

/// <summary>Gives the shop's API a real cluster and real products as examples, so that "Try it out" in Swagger UI works.</summary>
internal sealed class ShopExamplesFilter(TestdbOptions testdb) : IOperationFilter
{
    public void Apply(OpenApiOperation operation, OperationFilterContext context)
    {
        if (context.MethodInfo?.DeclaringType != typeof(ShopApi))
        {
            return;
        }
        operation.Parameters!.OfType<OpenApiParameter>().Single(parameter => parameter.Name == "cluster").Example = testdb.Sites[0].Name;
        if (operation.RequestBody?.Content?["application/json"] is OpenApiMediaType cartChange)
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
