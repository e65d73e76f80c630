using DemoApp.Lab.Database.ActiveActive.DataTypes;
using Touched = (DemoApp.Lab.Database.ActiveActive.DataTypes.Part Part, byte[] Element, bool WasLive);

namespace DemoApp.Lab.Database.ActiveActive.Views;

/// <summary>
/// Detects a change that only pushes to, or only pops from, one end of a list. A view applies such a change with one command, however long
/// the list is.
/// </summary>
internal static class ListEnds
{
    /// <param name="state">The key after the change. Its list is non-empty, before and after.</param>
    /// <param name="touched">The elements that the change touched, in order.</param>
    /// <param name="view">Still holds the list from before the change.</param>
    /// <returns>False if this is another kind of change; the view is then untouched.</returns>
    public static bool TryShow(KeyState state, ReadOnlySpan<Touched> touched, IView view)
    {
        if (touched.IsEmpty)
        {
            return false;
        }

        var order = state.List!.Order!;
        var atFront = touched[^1].Element.AsSpan().SequenceCompareTo(order.First) <= 0;
        if (WerePopped(order, touched, atFront))
        {
            view.ListPop(state.Key, touched.Length, atFront);
            return true;
        }

        if (FindPushed(order, touched, atFront) is { } cells)
        {
            view.ListPush(state.Key, cells, atFront);
            return true;
        }

        return false;
    }

    /// <summary>Checks that every element existed, and that they were removed from the outside inwards.</summary>
    private static bool WerePopped(ListOrder order, ReadOnlySpan<Touched> touched, bool atFront)
    {
        var inner = atFront ? order.First : order.Last;
        for (var i = touched.Length - 1; i >= 0; i--)
        {
            if (touched[i] is not (Part.List, var id, true) || Math.Sign(id.AsSpan().SequenceCompareTo(inner)) != (atFront ? -1 : 1))
            {
                return false;
            }

            inner = id;
        }

        return true;
    }

    /// <returns>The cells, if all elements are new and are the outermost of the list; otherwise null.</returns>
    private static Cell[]? FindPushed(ListOrder order, ReadOnlySpan<Touched> touched, bool atFront)
    {
        if (touched.Length > order.Count)
        {
            return null;
        }

        var outermost = order.Range(atFront ? 0 : order.Count - touched.Length, touched.Length);
        var cells = new Cell[touched.Length];
        for (var i = 0; i < cells.Length; i++)
        {
            (var currentId, cells[i]) = outermost[atFront ? ^(i + 1) : i];
            if (touched[i] is not (Part.List, var id, false) || !id.AsSpan().SequenceEqual(currentId))
            {
                return null;
            }
        }

        return cells;
    }
}
