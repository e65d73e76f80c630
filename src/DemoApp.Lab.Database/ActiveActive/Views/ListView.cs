using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Views;

/// <summary>Applies the changes of a list to a view, which addresses elements by index only.</summary>
internal static class ListView
{
    /// <summary>The whole list is rewritten when the changes exceed both this number and an eighth of the list.</summary>
    private const int MaxIncrementalChanges = 8;

    /// <summary>Writes the whole list to a view that does not have the key.</summary>
    public static void Show(KeyState state, IView view)
    {
        foreach (var value in AuthorLists.GetValues(state.List!))
        {
            view.ListAppend(state.Key, value);
        }
    }

    /// <param name="state">The key after the change.</param>
    /// <param name="changes">The changed elements in list order, each once, and whether the view has them.</param>
    /// <param name="view">Still holds the list from before the change.</param>
    /// <returns>True if the view's list may have been empty in between, which drops its expiry.</returns>
    public static bool Update(KeyState state, ReadOnlySpan<(byte[] Name, bool WasLive)> changes, IView view)
    {
        var (list, order) = (state.List!, state.List!.Order!);
        if (changes.Length > MaxIncrementalChanges && changes.Length > order.Count / 8)
        {
            view.Delete(state.Key);
            Show(state, view);
            return true;
        }

        var length = order.Count;
        foreach (var (id, wasLive) in changes)
        {
            length += (wasLive ? 1 : 0) - (list.Find(id) is null ? 0 : 1);
        }

        var wasEmpty = length == 0;
        foreach (var (id, wasLive) in changes)
        {
            // Changes are applied front to back, so the indexes before this one already match the view.
            var (cell, index) = (list.Find(id), order.RankOf(id));
            if (cell is null)
            {
                if (wasLive)
                {
                    view.ListRemove(state.Key, index, isLast: index == --length);
                }
            }
            else if (wasLive)
            {
                view.ListSet(state.Key, index, CellValue.Text(cell));
            }
            else if (index == length++)
            {
                view.ListAppend(state.Key, CellValue.Text(cell));
            }
            else
            {
                view.ListInsert(state.Key, index, CellValue.Text(cell), index == 0 ? [] : CellValue.Text(list.Find(order[index - 1])!));
            }

            wasEmpty |= length == 0;
        }

        return wasEmpty;
    }
}
