using DemoApp.Features.Audience;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// Counts an attendee's cookies that had no valid signature. Their claims serve the owner's page, but they are in doubt until a page has
/// found every claimed write. Until then, the room's figures get no check from this attendee, and the cookie stays unsigned.
/// </summary>
internal sealed class ClaimDoubts
{
    private long raised;
    private long cleared;

    /// <summary>Is held while a cookie is counted and merged, so that a page clears only the doubts about the claims that it has.</summary>
    public Lock Gate { get; } = new();

    /// <summary>Remembers what the doubted checks have found. It is in no roster, so only its owner's page reads it.</summary>
    public Attendee Unchecked => field ??= new();

    /// <summary>The number of the latest doubt. It is null if none is open.</summary>
    public long? Open
    {
        get
        {
            lock (Gate)
            {
                return raised > cleared ? raised : null;
            }
        }
    }

    public void Raise()
    {
        lock (Gate)
        {
            raised++;
        }
    }

    /// <summary>Clears that doubt and all earlier ones.</summary>
    public void Clear(long doubt)
    {
        lock (Gate)
        {
            cleared = Math.Max(cleared, doubt);
        }
    }
}
