using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Workshop;

/// <summary>The key that the handout has a team write before the break.</summary>
internal static class HandoutKey
{
    public const string Name = "hello";

    /// <returns>Null if the database does not serve.</returns>
    public static async Task<bool?> ExistsAsync(TestdbSite site, CancellationToken ct)
    {
        try
        {
            return site.IsDown ? null : await site.CallAsync((database, _) => database.KeyExistsAsync(Name), ct);
        }
        catch (OutageException)
        {
            return null;
        }
    }
}
