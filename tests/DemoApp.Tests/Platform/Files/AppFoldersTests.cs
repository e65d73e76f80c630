using DemoApp.Composition;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Platform.Files;

public sealed class AppFoldersTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-folders-").FullName;

    private string Root => Path.Combine(folder, "program");

    private AppFolders Installed => new(Root, IsCheckout: false, Path.Combine(folder, "user"));

    private AppFolders Checkout => new(Root, IsCheckout: true, Path.Combine(folder, "user"));

    [Fact]
    public void ProgramWithPagesOfItsOwn_BelowACheckout_IsNoCheckout()
    {
        File.WriteAllText(Path.Combine(folder, "DemoApp.sln"), "");
        var published = Make("program/publish");
        Assert.Equal((folder, true), (AppFolders.Find(published).Root, AppFolders.Find(published).IsCheckout));

        Make("program/publish/wwwroot");
        Assert.Equal((published, false), (AppFolders.Find(published).Root, AppFolders.Find(published).IsCheckout));
    }

    [Fact]
    public void Data_OfAnInstalledProgram_IsTheUsers_ButForWhatTheFirstReleaseKeptBesideIt()
    {
        Assert.Equal(Installed.User, Installed.Data);

        var kept = Make("program/.lab");
        Assert.Equal(kept, Installed.Data);
    }

    [Fact]
    public void Paths_InACheckout_StartAtItsRoot()
    {
        var settings = Complete(Checkout, "Lab:Kubeconfig=two.kubeconfig", "Report:Directory=seen", "Kestrel:Certificates:Default:Path=own.pem");

        Assert.Equal(Path.Combine(Root, ".lab"), settings["Lab:DataDirectory"]);
        Assert.Equal(Path.Combine(Root, "two.kubeconfig"), settings["Lab:Kubeconfig"]);
        Assert.Equal(Path.Combine(Root, "seen"), settings["Report:Directory"]);
        Assert.Equal(Path.Combine(Root, "own.pem"), settings["Kestrel:Certificates:Default:Path"]);
    }

    [Fact]
    public void Paths_OfAnInstalledProgram_StartInTheCurrentFolder_ButForWhatLiesBesideIt()
    {
        Make("program/old");
        var settings = Complete(Installed, "Lab:DataDirectory=old", "Lab:Kubeconfig=two.kubeconfig", "Kestrel:Endpoints:Web:Certificate:KeyPath=/own.key");

        Assert.Equal(Path.Combine(Root, "old"), settings["Lab:DataDirectory"]);
        Assert.Equal(Path.GetFullPath("two.kubeconfig"), settings["Lab:Kubeconfig"]);
        Assert.Equal(Path.GetFullPath("/own.key"), settings["Kestrel:Endpoints:Web:Certificate:KeyPath"]);
    }

    [Fact]
    public void Reports_WithoutALab_AreKeptWithTheUsersData() =>
        Assert.Equal(Path.Combine(Installed.User, "reports"), Complete(Installed, "Clusters:0:Name=a")["Report:Directory"]);

    [Fact]
    public void UserSettings_CountMoreThanTheProgramsAndLessThanWhatIsTyped()
    {
        Make("program");
        Make("user");
        File.WriteAllText(Path.Combine(Root, "appsettings.json"), """{ "a": "program", "b": "program" }""");
        File.WriteAllText(Installed.Settings, """{ "b": "user", "c": "user" }""");
        var configuration = new ConfigurationManager();
        configuration.AddJsonFile(Path.Combine(Root, "appsettings.json")).AddCommandLine(["--c=typed"]);

        configuration.AddUserSettings(Installed);

        Assert.Equal(("program", "user", "typed"), (configuration["a"], configuration["b"], configuration["c"]));
    }

    [Fact]
    public void UserSettings_ThatAreNoJson_AreOneLineWithFileAndLine()
    {
        Make("user");
        File.WriteAllText(Installed.Settings, "{\n  \"Lab\": {\n    \"Clusters\": 3,,\n  }\n}");

        var error = Assert.Throws<InvalidDataException>(() => new ConfigurationManager().AddUserSettings(Installed));

        Assert.StartsWith($"{Installed.Settings}, line 3: ", SettingsFile.DescribeError(error), StringComparison.Ordinal);
        Assert.DoesNotContain('\n', SettingsFile.DescribeError(error));
    }

    [Fact]
    public void Path_WithATilde_IsInTheHomeFolder()
    {
        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);

        Assert.Equal(Path.Combine(home, "talk"), Complete(Checkout, "Lab:DataDirectory=~/talk")["Lab:DataDirectory"]);
        Assert.Equal(Path.Combine(Root, "~talk"), Complete(Checkout, "Lab:DataDirectory=~talk")["Lab:DataDirectory"]);
    }

    [Fact]
    public void Path_BelowAFolderNamedTilde_StaysInUse_WithANote()
    {
        var earlier = Make("program/~/talk");
        var configuration = new ConfigurationBuilder().AddCommandLine(["Lab:DataDirectory=~/talk"]).Build();

        var note = Assert.Single(configuration.CompletePaths(Checkout));

        Assert.Equal(earlier, configuration["Lab:DataDirectory"]);
        Assert.StartsWith($"Lab:DataDirectory is '~/talk', which means {earlier} ", note.Text, StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private static IConfigurationRoot Complete(AppFolders folders, params string[] settings)
    {
        var configuration = new ConfigurationBuilder().AddCommandLine(settings).Build();
        configuration.CompletePaths(folders);
        return configuration;
    }

    private string Make(string path) => Directory.CreateDirectory(Path.Combine(folder, path)).FullName;
}
