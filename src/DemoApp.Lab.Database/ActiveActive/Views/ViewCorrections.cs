using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Views;

/// <summary>
/// Keys and elements that a command left different in the view than in the state. Only their names are noted: the view may have run later
/// commands of a pipeline already, which a value from before them would undo.
/// </summary>
internal sealed class ViewCorrections
{
    private readonly HashSet<byte[]> keys = new(ByteKeys.Instance);
    private readonly List<(byte[] Key, Part Part, byte[] Element)> elements = [];

    public void Add(byte[] key) => keys.Add(key);

    public void Add(byte[] key, Part part, byte[] element) => elements.Add((key, part, element));

    /// <summary>What was wrong under one name is now wrong under the other.</summary>
    public void Follow(byte[] from, byte[] to)
    {
        if (keys.Contains(from) || elements.Exists(one => one.Key.AsSpan().SequenceEqual(from)))
        {
            keys.Add(to);
        }
    }

    /// <summary>To be called when the state has the effects of all commands that the view has run.</summary>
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
