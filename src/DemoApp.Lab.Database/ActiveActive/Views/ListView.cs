using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Views;

/// <summary>Tells a view what became of a list. It knows elements by their places alone.</summary>
internal static class ListView
{
    /// <summary>With more changes than this, and than an eighth of the list, it is told the whole list.</summary>
    private const int Few = 8;

    /// <summary>To a view that has nothing of it.</summary>
    public static void Show(KeyState state, IView view)
    {
        foreach (var value in AuthorLists.ValuesOf(state.List!))
        {
            view.ListAppend(state.Key, value);
        }
    }

    /// <param name="state">As it is now.</param>
    /// <param name="changes">Elements that may be different, once each and in order, and whether the view has each.</param>
    /// <param name="view">Has the list as it was.</param>
    /// <returns>True: the view may have had no element for a moment, and then forgot the expiry.</returns>
    public static bool Change(KeyState state, ReadOnlySpan<(byte[] Name, bool WasLive)> changes, IView view)
    {
        var (list, order) = (state.List!, state.List!.Order!);
        if (changes.Length > Few && changes.Length > order.Count / 8)
        {
            view.Delete(state.Key);
            Show(state, view);
            return true;
        }

        var length = order.Count;
        foreach (var (name, wasLive) in changes)
        {
            length += (wasLive ? 1 : 0) - (list.Find(name) is null ? 0 : 1);
        }

        var wasEmpty = length == 0;
        foreach (var (name, wasLive) in changes)
        {
            // From the front on: all before it is as it is now, at the view too.
            var (cell, index) = (list.Find(name), order.RankOf(name));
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
