using System.Reflection;

namespace DemoApp.Platform;

/// <param name="Name">The product's name.</param>
/// <param name="Version">Its version.</param>
/// <param name="Commit">Null unless the program was packed or published from a repository, or its build named a commit.</param>
/// <param name="Runtime">The .NET runtime that it runs on.</param>
internal sealed record VersionInfo(string Name, string Version, string? Commit, string Runtime)
{
    public static VersionInfo Own { get; } =
        Of(typeof(VersionInfo).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown");

    /// <param name="informational">As the compiler was told: <c>0.1.0+commit</c>.</param>
    public static VersionInfo Of(string informational)
    {
        var parts = informational.Split('+', 2);
        return new("DemoApp", parts[0], parts.Length > 1 ? parts[1] : null, Environment.Version.ToString());
    }

    public override string ToString() => $"{Name} {Version}{(Commit is null ? "" : $" (commit {string.Concat(Commit.Take(8))})")}";
}
