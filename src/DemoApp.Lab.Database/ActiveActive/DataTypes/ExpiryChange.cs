namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>Replaces the expiry entries that were seen.</summary>
/// <param name="Removed">The entries seen.</param>
/// <param name="At">Milliseconds since 1970; <see cref="Never"/> for PERSIST; null when the seen ones are only removed.</param>
internal sealed record ExpiryChange(Dot[] Removed, long? At)
{
    public const long Never = long.MaxValue;
}

/// <summary>When a key ends, as one effect said it; <see cref="ExpiryChange.Never"/> for PERSIST.</summary>
internal readonly record struct ExpiryEntry(Dot Dot, long At);
