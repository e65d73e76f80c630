namespace DemoApp.Platform.Errors;

/// <summary>Tells those outside of the border which kind of failure an answer stands for: two kinds have the code 500.</summary>
internal static class FailureMark
{
    private static readonly object Key = new();

    public static void Set(HttpContext context, FailureKind kind) => context.Items[Key] = kind;

    /// <returns>Null: none was met at the border.</returns>
    public static FailureKind? Of(HttpContext context) => context.Items.TryGetValue(Key, out var kind) ? kind as FailureKind? : null;
}
