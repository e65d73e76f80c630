using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Pages;

/// <summary>
/// Notes what must not happen in any page, whatever it shows: an uncaught exception, a broken policy, a request to strangers, an
/// answer without the policy.
/// </summary>
internal sealed class Witness(Uri address)
{
    public ConcurrentBag<string> Notes { get; } = [];

    public async Task FollowAsync(IBrowserContext context)
    {
        await context.ExposeFunctionAsync("witness", (string note) => Notes.Add(note));
        await context.AddInitScriptAsync(
            "document.addEventListener('securitypolicyviolation',"
            + " e => witness(`policy: ${e.violatedDirective} ${e.blockedURI} ${e.sample} on ${e.documentURI}`))");
        context.WebError += (_, error) => Notes.Add($"exception: {error.Error}");
        context.Request += (_, request) =>
        {
            if (new Uri(request.Url) is { Scheme: not "data" } asked && asked.Authority != address.Authority)
            {
                Notes.Add($"stranger: {request.Url}");
            }
        };
        context.Response += (_, answer) =>
        {
            if (!answer.Headers.ContainsKey("content-security-policy") || !answer.Headers.ContainsKey("x-demoapp"))
            {
                Notes.Add($"no policy: {answer.Status} {answer.Url}");
            }
        };
    }
}
