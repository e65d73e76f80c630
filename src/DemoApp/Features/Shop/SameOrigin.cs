using DemoApp.Platform.Edge;

namespace DemoApp.Features.Shop;

/// <summary>Changes come from our own pages, or from callers that are no browser.</summary>
internal static class SameOrigin
{
    public static void Demand(HttpRequest request)
    {
        if (!OwnPages.Sent(request))
        {
            throw new BadHttpRequestException(OwnPages.Refusal(request), StatusCodes.Status403Forbidden);
        }
    }
}
