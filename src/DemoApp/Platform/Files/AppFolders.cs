namespace DemoApp.Platform.Files;

/// <summary>Where the program finds its files, and where it keeps its data.</summary>
/// <param name="Root">Of appsettings.json and wwwroot; may be read-only.</param>
/// <param name="IsCheckout">Whether that is a repository's.</param>
/// <param name="User">The user's folder for this program's data.</param>
internal sealed record AppFolders(string Root, bool IsCheckout, string User)
{
    private const string Name = "DemoApp";
    private const string Lab = ".lab";
    private const string Reports = "reports";

    private string Beside => Path.Combine(Root, Lab);

    /// <summary>
    /// Beside the sources in a checkout, else in the user's place. A published program of the first release kept its data beside itself: where
    /// that is, it stays.
    /// </summary>
    public string Data => IsCheckout || Directory.Exists(Beside) ? Beside : User;

    /// <summary>Without a lab.</summary>
    public string ReportsAlone => Path.Combine(Root, Reports) is var beside && (IsCheckout || Directory.Exists(beside)) ? beside : Path.Combine(User, Reports);

    /// <summary>The settings file that is the user's to write.</summary>
    public string Settings => Path.Combine(IsCheckout ? Root : User, "appsettings.json");

    /// <param name="start">The program's folder.</param>
    public static AppFolders Find(string start)
    {
        var root = ContentRoot.Find(start);
        // Not verified: it may be there only after the first start.
        var data = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        return new(root, File.Exists(Path.Combine(root, "DemoApp.sln")), Path.Combine(data, Name));
    }

    /// <summary>
    /// A relative path starts at a checkout's root, else in the current folder. What is not there may be in the other of the two, or in the
    /// project's folder, where the first release had "dotnet run" start.
    /// </summary>
    public string Full(string path)
    {
        var current = Directory.GetCurrentDirectory();
        string[] places = IsCheckout ? [Root, current, Path.Combine(Root, "src", Name)] : [current, Root];
        return places.Select(place => Path.GetFullPath(path, place)).FirstOrDefault(Path.Exists) ?? Path.GetFullPath(path, places[0]);
    }
}
