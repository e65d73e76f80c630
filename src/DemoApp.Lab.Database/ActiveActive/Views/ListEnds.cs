using DemoApp.Lab.Database.ActiveActive.DataTypes;
using Touched = (DemoApp.Lab.Database.ActiveActive.DataTypes.Part Part, byte[] Element, bool WasLive);

namespace DemoApp.Lab.Database.ActiveActive.Views;

/// <summary>
/// Recognizes a change that only pushes to one end of a list, or only pops from one. A view does that in one command, however long the list is.
/// </summary>
internal static class ListEnds
{
    /// <param name="state">As it is now. Its list is not empty, and was not before.</param>
    /// <param name="touched">What the change touched, in its order.</param>
    /// <param name="view">Has the list as it was.</param>
    /// <returns>False: it is another kind of change, and the view was told nothing.</returns>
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

        if (Pushed(order, touched, atFront) is { } cells)
        {
            view.ListPush(state.Key, cells, atFront);
            return true;
        }

        return false;
    }

    /// <summary>Each was there, and lies further out than the next; the last lies outside the list.</summary>
    private static bool WerePopped(ListOrder order, ReadOnlySpan<Touched> touched, bool atFront)
    {
        var inner = atFront ? order.First : order.Last;
        for (var i = touched.Length - 1; i >= 0; i--)
        {
            if (touched[i] is not (Part.List, var name, true) || Math.Sign(name.AsSpan().SequenceCompareTo(inner)) != (atFront ? -1 : 1))
            {
                return false;
            }

            inner = name;
        }

        return true;
    }

    /// <returns>Their cells, if all are new and are the outermost of the list; else null.</returns>
    private static Cell[]? Pushed(ListOrder order, ReadOnlySpan<Touched> touched, bool atFront)
    {
        if (touched.Length > order.Count)
        {
            return null;
        }

        var outermost = order.Range(atFront ? 0 : order.Count - touched.Length, touched.Length);
        var cells = new Cell[touched.Length];
        for (var i = 0; i < cells.Length; i++)
        {
            (var there, cells[i]) = outermost[atFront ? ^(i + 1) : i];
            if (touched[i] is not (Part.List, var name, false) || !name.AsSpan().SequenceEqual(there))
            {
                return null;
            }
        }

        return cells;
    }
}
