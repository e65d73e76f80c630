namespace DemoApp.Platform.Settings;

/// <summary>
/// The names of all settings, as docs/settings.md has them: the manual is the list, so a setting that is missing there is missed here.
/// </summary>
internal static class SettingNames
{
    /// <summary>In the order of the manual, such as <c>Testdb:Deadline</c> and <c>Clusters:0:Name</c>.</summary>
    public static IReadOnlyList<string> Read()
    {
        var names = new List<string>();
        foreach (var line in Manual().Split('\n'))
        {
            if (line.StartsWith("| `", StringComparison.Ordinal))
            {
                Add(names, line[..line.IndexOf('|', 1)].Split('`'));
            }
        }
        // A file is named among the ways to set them.
        names.Remove("appsettings.json");
        return names;
    }

    public static string Manual()
    {
        using var stream = typeof(SettingNames).Assembly.GetManifestResourceStream("DemoApp.settings.md")!;
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    /// <param name="names">To which those of the row are added.</param>
    /// <param name="cell">What stands between backticks has an odd place. <c>:ClientId</c> is in the section of the one before it.</param>
    private static void Add(List<string> names, string[] cell)
    {
        for (var i = 1; i < cell.Length; i += 2)
        {
            names.Add(cell[i] is [':', ..] ? names[^1][..names[^1].LastIndexOf(':')] + cell[i] : cell[i]);
        }
    }
}
