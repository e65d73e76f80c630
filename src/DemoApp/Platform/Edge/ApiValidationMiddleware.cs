using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http.Metadata;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Refuses a POST, PUT or DELETE below <c>/api</c> that has anything which its endpoint does not declare. The framework would ignore it,
/// and make a change that the caller has not asked for.
/// </summary>
internal sealed class ApiValidationMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http)
    {
        if (http.Request.IsGetOrHead() || !http.Request.Path.StartsWithSegments("/api") || http.GetEndpoint() is not RouteEndpoint endpoint)
        {
            return next(http);
        }

        var bodyType = endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        if (FindUndeclaredParameter(http.Request.Query, endpoint) is { } name)
        {
            var inBody = bodyType is null ? "" : " If it is a field, send it in the JSON body.";
            var forPlan = DryRunMiddleware.HasPlan(http.Request) ? " To get only the plan, write ?validateOnly=true." : "";
            return RefuseAsync(http, "Invalid query", $"Nothing was done: this call has no query parameter '{name}'.{inBody}{forPlan}");
        }

        return FindError(RequestBody.From(http), bodyType) is { } error ? RefuseAsync(http, "Invalid body", error) : next(http);
    }

    /// <summary>Every call may switch a dry run off. <see cref="DryRunMiddleware"/> has handled those that ask for one.</summary>
    private static string? FindUndeclaredParameter(IQueryCollection query, RouteEndpoint endpoint)
    {
        var declared =
            from parameter in endpoint.Metadata.GetOrderedMetadata<IParameterBindingMetadata>()
            where parameter.HasTryParse || parameter.ParameterInfo.ParameterType == typeof(string)
            where endpoint.RoutePattern.GetParameter(parameter.Name) is null
            where !parameter.ParameterInfo.GetCustomAttributes(inherit: false).OfType<IFromHeaderMetadata>().Any()
            select parameter.Name;
        return query.Keys.Except(declared, StringComparer.OrdinalIgnoreCase).FirstOrDefault(name => !DryRun.IsName(name));
    }

    /// <param name="bodyType">Null if the endpoint reads no body. One that does reports a malformed body itself.</param>
    private static string? FindError(RequestBody body, Type? bodyType)
    {
        if (bodyType is null)
        {
            var field = body.Fields is [var first, ..] ? $"There is no field '{first}'. " : "";
            return body is { IsMalformed: false, Fields: [] } ? null : $"{field}This call takes no body.";
        }

        return JsonErrors.DescribeRepeatedField(body) ?? JsonErrors.DescribeUnknownField(body, bodyType);
    }

    private static Task RefuseAsync(HttpContext http, string title, string detail) =>
        TypedResults.Problem(detail, statusCode: StatusCodes.Status400BadRequest, title: title).ExecuteAsync(http);
}
