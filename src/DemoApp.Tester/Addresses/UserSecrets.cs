using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.Extensions.Configuration.UserSecrets;

namespace DemoApp.Tester.Addresses;

/// <summary>Finds the file that <c>dotnet user-secrets</c> writes for a project or a single-file program.</summary>
internal static partial class UserSecrets
{
    /// <returns>Null if the project has no user secrets. The file need not exist.</returns>
    /// <exception cref="AppTestException">The project cannot be read.</exception>
    public static string? FindFile(string project)
    {
        try
        {
            return FindId(project) is { } id ? PathHelper.GetSecretsPathFromSecretsId(id) : null;
        }
        catch (InvalidOperationException)
        {
            // The id is no file name, or there is no home folder. The application gets no secrets then either.
            return null;
        }
    }

    /// <summary>It evaluates no conditions or properties, because MSBuild would need seconds for that at each start.</summary>
    public static string? FindId(string project)
    {
        var isCodeFile = DotnetRun.IsCodeFile(project);
        var id = SettingsFile.Read<string?>(project, isCodeFile ? ParseDirective : ParseProject);
        if (id is null && FindSharedProperties(Path.GetDirectoryName(project)) is { } shared)
        {
            id = SettingsFile.Read(shared, ParseProject);
        }
        return isCodeFile ? id ?? GetImplicitId(project) : id;
    }

    private static string? ParseProject(string text) => XDocument.Parse(text).Descendants()
        .LastOrDefault(element => element.Name.LocalName == "UserSecretsId" && !string.IsNullOrWhiteSpace(element.Value))?.Value.Trim();

    private static string? ParseDirective(string text) => Directive().Matches(text).LastOrDefault()?.Groups["id"].Value;

    private static string? FindSharedProperties(string? folder)
    {
        if (folder is null)
        {
            return null;
        }
        var file = Path.Combine(folder, "Directory.Build.props");
        return File.Exists(file) ? file : FindSharedProperties(Path.GetDirectoryName(folder));
    }

    /// <summary>The SDK makes this id from the path of the project that it builds in memory.</summary>
    private static string GetImplicitId(string codeFile)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{codeFile}.csproj".ToLowerInvariant()));
        return $"{Path.GetFileNameWithoutExtension(codeFile)}-{Convert.ToHexStringLower(hash)}";
    }

    [GeneratedRegex(@"^\s*#:property\s+UserSecretsId\s*=\s*(?<id>\S+)", RegexOptions.Multiline | RegexOptions.IgnoreCase)]
    private static partial Regex Directive();
}
