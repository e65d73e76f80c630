namespace DemoApp.Platform.Files;

/// <summary>
/// Finds the folder of appsettings.json and wwwroot: the program's own once it is published or installed, also below a checkout; the
/// repository's root for a program that lies where it was built.
/// </summary>
internal static class ContentRoot
{
    public static string Find(string start)
    {
        if (Directory.Exists(Path.Combine(start, "wwwroot")))
        {
            return start;
        }
        for (var folder = new DirectoryInfo(start); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "DemoApp.sln")))
            {
                return folder.FullName;
            }
        }
        return start;
    }
}
