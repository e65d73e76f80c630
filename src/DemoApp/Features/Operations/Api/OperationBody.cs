using System.Text.Json;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace DemoApp.Features.Operations.Api;

/// <summary>The body of a request, or the sentence that says what is wrong with it.</summary>
internal static class OperationBody
{
    private const int Largest = 64 * 1024;

    /// <exception cref="OperationRefusedException">It is no JSON of such a request.</exception>
    public static async Task<T> BodyAsync<T>(this HttpRequest request) where T : class
    {
        if (!request.HasJsonContentType())
        {
            throw OperationRefusedException.Malformed("Send the request as JSON, with Content-Type: application/json.");
        }
        if (request.ContentLength > Largest)
        {
            throw OperationRefusedException.Malformed("The body is larger than 64 KiB.");
        }
        try
        {
            return await request.ReadFromJsonAsync<T>(request.HttpContext.RequestAborted)
                ?? throw OperationRefusedException.Malformed("The body is null. Send an object.");
        }
        catch (JsonException e)
        {
            throw OperationRefusedException.Malformed(JsonErrors.Describe(e, typeof(T)));
        }
    }

    /// <summary>Returns null for a request without a body. The length cannot tell, because a body in chunks has none.</summary>
    /// <exception cref="OperationRefusedException">There is a body, and it is no JSON of such a request.</exception>
    public static async Task<T?> OptionalBodyAsync<T>(this HttpRequest request) where T : class =>
        request.HttpContext.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true } ? await request.BodyAsync<T>() : null;
}
