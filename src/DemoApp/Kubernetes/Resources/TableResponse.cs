using System.Text.Json;
using k8s.Models;

namespace DemoApp.Kubernetes.Resources;

/// <summary>A Table of meta.k8s.io/v1, as a list or a watch event carries it. It has the cells that kubectl prints.</summary>
/// <param name="ColumnDefinitions">A watch sends the columns only with its first event.</param>
internal sealed record TableResponse(V1ListMeta? Metadata, Column[]? ColumnDefinitions, TableResponse.Row[]? Rows)
{
    public IEnumerable<ResourceRow<T>> ReadRows<T>()
    {
        foreach (var row in Rows ?? [])
        {
            if (JsonFields.Text(row.Object, "metadata", "name") is { Length: > 0 } name)
            {
                var version = JsonFields.Text(row.Object, "metadata", "resourceVersion") ?? "";
                var (model, error) = ResourceJson.Read<T>(row.Object);
                yield return new(name, version, [.. (row.Cells ?? []).Select(CellText)], model, error);
            }
        }
    }

    private static string CellText(JsonElement cell) => cell.ValueKind switch
    {
        JsonValueKind.Null => "",
        JsonValueKind.String => cell.GetString()!,
        _ => cell.GetRawText(),
    };

    internal sealed record Row(JsonElement[]? Cells, JsonElement Object);
}

/// <param name="Priority">kubectl shows a column without <c>-o wide</c> if this is 0.</param>
internal sealed record Column(string Name, int Priority);
