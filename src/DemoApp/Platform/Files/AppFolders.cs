namespace DemoApp.Platform.Files;

/// <summary>Locates the program's files and its data.</summary>
/// <param name="Root">The folder of appsettings.json and wwwroot. It may be read-only.</param>
/// <param name="IsCheckout">Whether that folder is the root of the repository.</param>
/// <param name="User">The user's folder for this program's data.</param>
internal sealed record AppFolders(string Root, bool IsCheckout, string User)
{
    private const string Name = "DemoApp";
    private const string Lab = ".lab";
    private const string Reports = "reports";

    private string LocalData => Path.Combine(Root, Lab);

    private string LocalReports => Path.Combine(Root, Reports);

    /// <summary>
    /// The data folder: <c>.lab</c> in a checkout, else the user's folder. A published program of the first release kept its data beside
    /// itself, so such a folder stays in use.
    /// </summary>
    public string Data => IsCheckout || Directory.Exists(LocalData) ? LocalData : User;

    /// <summary>The folder of the reports when no lab runs. It is chosen like <see cref="Data"/>.</summary>
    public string ReportsWithoutLab => IsCheckout || Directory.Exists(LocalReports) ? LocalReports : Path.Combine(User, Reports);

    /// <summary>The settings file that the user edits.</summary>
    public string Settings => Path.Combine(IsCheckout ? Root : User, "appsettings.json");

    /// <param name="start">The program's folder.</param>
    public static AppFolders Find(string start)
    {
        var root = ContentRoot.Find(start);
        // The folder may not exist before the first start.
        var data = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        return new(root, File.Exists(Path.Combine(root, "DemoApp.sln")), Path.Combine(data, Name));
    }

    /// <summary>
    /// Resolves a relative path against a checkout's root, or else the current folder. If nothing exists there, it tries the other of the
    /// two. A leading <c>~</c> is the home folder, unless the path exists below a folder named <c>~</c>, which may hold stored data.
    /// </summary>
    public string GetFullPath(string path)
    {
        var current = Directory.GetCurrentDirectory();
        string[] places = IsCheckout ? [Root, current] : [current, Root];
        return places.Select(place => Path.GetFullPath(path, place)).FirstOrDefault(Path.Exists)
            ?? Path.GetFullPath(ExpandHome(path), places[0]);
    }

    /// <summary>Replaces a leading <c>~</c>. Shells leave it alone in <c>--Setting=~/talk</c>, and no shell sees a settings file.</summary>
    public static string ExpandHome(string path)
    {
        if (path is not ("~" or ['~', '/' or '\\', ..]))
        {
            return path;
        }

        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);
        return home.Length > 0 ? Path.Join(home, path[1..].TrimStart('/', '\\')) : path;
    }
}
