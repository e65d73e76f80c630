using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Views;

/// <summary>
/// Collects the keys and elements in which a command left the view different from the replica. It records no values: the view may already
/// have run later commands of a pipeline, and an older value would undo them.
/// </summary>
internal sealed class ViewCorrections
{
    private readonly HashSet<byte[]> keys = new(ByteKeys.Instance);
    private readonly List<(byte[] Key, Part Part, byte[] Element)> elements = [];

    public void Add(byte[] key) => keys.Add(key);

    public void Add(byte[] key, Part part, byte[] element) => elements.Add((key, part, element));

    /// <summary>Carries a pending correction over to the target of a rename or copy.</summary>
    public void Rename(byte[] from, byte[] to)
    {
        if (keys.Contains(from) || elements.Exists(one => one.Key.AsSpan().SequenceEqual(from)))
        {
            keys.Add(to);
        }
    }

    /// <summary>
    /// Rewrites the collected keys and elements. The replica must have the effects of every command that the view has run.
    /// </summary>
    public void Apply(Replica replica, IView view)
    {
        foreach (var (key, part, element) in elements)
        {
            if (!keys.Contains(key) && replica.Find(key) is { } state && Visible.PartOf(state, replica.Clock.Now) == part)
            {
                ViewWriter.ShowElement(state, part, element, view);
            }
        }

        foreach (var key in keys)
        {
            replica.Show(key, view);
        }

        elements.Clear();
        keys.Clear();
    }
}
