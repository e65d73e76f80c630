using System.Text.Json;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;

namespace DemoApp.Composition;

/// <summary>
/// Refuses an API call that would change something although its query asks for something else: it has a misspelt dry run, or a field of
/// the body whose value would be dropped. Other parameters are ignored, because clients and gateways add their own.
/// </summary>
internal sealed class QueryValidationMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http) => http.Request.QueryString.HasValue && IsChangingCall(http) ? CheckAsync(http) : next(http);

    private static bool IsChangingCall(HttpContext http) =>
        !HttpMethods.IsGet(http.Request.Method) && !HttpMethods.IsHead(http.Request.Method)
        && http.Request.Path.StartsWithSegments("/api")
        && http.GetEndpoint() is RouteEndpoint { RoutePattern.RawText: { } route }
        && route.Split('/')[^1] is not ("plan" or "check");

    private async Task CheckAsync(HttpContext http)
    {
        var error = DescribeMisspeltDryRun(http.Request) ?? await DescribeDroppedFieldAsync(http);
        if (error is null)
        {
            await next(http);
            return;
        }

        var detail = $"Nothing was done: {error}";
        await TypedResults.Problem(detail, statusCode: StatusCodes.Status400BadRequest, title: "Invalid query").ExecuteAsync(http);
    }

    private static string? DescribeMisspeltDryRun(HttpRequest request)
    {
        if (DryRun.FindMisspelt(request.Query) is not { } name)
        {
            return null;
        }

        var advice = DryRunMiddleware.HasPlan(request) ? "Write ?validateOnly=true to get the plan." : "This request has none.";
        return $"'{name}' looks like a misspelt dry run. {advice} To make the change, leave the parameter out.";
    }

    private static async Task<string?> DescribeDroppedFieldAsync(HttpContext http)
    {
        if (http.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType is not { } type
            || await ReadBodyAsync(http) is not { } body)
        {
            return null;
        }

        var errors =
            from member in GetFields(type, body)
            from parameter in http.Request.Query
            where Normalize(parameter.Key) == Normalize(member.Name)
            from text in parameter.Value.OfType<string>()
            where member.WouldDrop(text, body.GetValueOrDefault(Normalize(member.Name)))
            select $"'{parameter.Key}' is not read from the query. Write {member.ToJson(text)} in the JSON body instead.";
        return errors.FirstOrDefault();
    }

    private static IEnumerable<BodyField> GetFields(Type type, Dictionary<string, string[]> body)
    {
        if (type != typeof(OperationRequest))
        {
            return JsonErrors.GetFields(type)
                .Select(property => new BodyField(property.Name, property.PropertyType, property.AssociatedParameter?.DefaultValue));
        }

        var name = body.GetValueOrDefault("kind")?.FirstOrDefault();
        return OperationKinds.All.Where(kind => kind.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            .SelectMany(kind => kind.Fields)
            .Select(member => new BodyField(member.Name, member.Type))
            .Append(new BodyField("kind", typeof(string)));
    }

    /// <returns>The values of each field by its normalized name, or null for a malformed body, which the endpoint reports itself.</returns>
    private static async Task<Dictionary<string, string[]>?> ReadBodyAsync(HttpContext http)
    {
        var body = new Dictionary<string, string[]>();
        if (http.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
        {
            return body;
        }
        if (http.Request.ContentLength > ServerLimits.LargestBody)
        {
            return null;
        }

        http.Request.EnableBuffering();
        try
        {
            using var json = await JsonDocument.ParseAsync(http.Request.Body, default, http.RequestAborted);
            foreach (var property in json.RootElement.EnumerateObject().Where(sent => sent.Value.ValueKind != JsonValueKind.Null))
            {
                body[Normalize(property.Name)] = GetValues(property.Value);
            }
            return body;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null;
        }
        finally
        {
            http.Request.Body.Position = 0;
        }
    }

    private static string[] GetValues(JsonElement json) =>
        json.ValueKind == JsonValueKind.Array ? json.EnumerateArray().Select(item => $"{item}").ToArray() : [$"{json}"];

    /// <summary>Ignores case and punctuation. An operation accepts cluster and clusters for each other, so they are one name.</summary>
    private static string Normalize(string name)
    {
        var plain = string.Concat(name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));
        return plain == "clusters" ? "cluster" : plain;
    }

    private sealed record BodyField(string Name, Type Type, object? Default = null)
    {
        private bool IsList => Type.IsAssignableTo(typeof(IEnumerable<string>));

        private bool IsSwitch => Type == typeof(bool) || Type == typeof(bool?);

        /// <summary>Returns whether the query's text differs from the values that the body has sent, or else from the default.</summary>
        public bool WouldDrop(string text, string[]? sent)
        {
            if (text.Length == 0 && !IsSwitch)
            {
                return false;
            }

            string[] effective = sent ?? [IsSwitch ? "false" : $"{Default}"];
            return Parse(text).Select(InSeconds).Except(effective.Select(InSeconds), StringComparer.OrdinalIgnoreCase).Any();
        }

        public string ToJson(string text)
        {
            var values = Parse(text);
            if (IsList)
            {
                return $"\"{Name}\":{JsonSerializer.Serialize(values)}";
            }

            var isLiteral = IsSwitch || (Type != typeof(string) && text.All(char.IsAsciiDigit));
            var value = isLiteral ? values[0] : JsonSerializer.Serialize(text);
            return $"\"{Name}\":{value}";
        }

        /// <summary>A duration has several spellings, such as 120 and 2m. Any other text stays as it is.</summary>
        private static string InSeconds(string text) =>
            Durations.Read(text, TimeSpan.FromDays(365)) is { } duration ? $"{duration.TotalSeconds}" : text;

        private string[] Parse(string text)
        {
            if (IsSwitch)
            {
                return [DryRun.IsOn(text) ? "true" : "false"];
            }
            return IsList ? text.Split(',') : [text];
        }
    }
}
