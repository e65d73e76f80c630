using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Platform.Files;

public sealed class DataFolderTests : IDisposable
{
    private readonly string root = Directory.CreateTempSubdirectory("demoapp-folders-").FullName;

    public void Dispose() => Directory.Delete(root, recursive: true);

    [Fact]
    public void LabFolder_IsInUse_OnlyWhileItsLockIsHeld()
    {
        Assert.False(LabFolder.IsInUse(Path.Combine(root, "missing")));
        Assert.False(LabFolder.IsInUse(root));
        using (new FileStream(Path.Combine(root, "lock"), FileMode.Create, FileAccess.ReadWrite, FileShare.None))
        {
            Assert.True(LabFolder.IsInUse(root));
        }
        Assert.False(LabFolder.IsInUse(root));
    }

    [Fact]
    public void Reports_OfAnInstalledProgram_AreInTheUsersFolder_UnlessSomeAreBesideIt()
    {
        var folders = new AppFolders(root, IsCheckout: false, Path.Combine(root, "user"));
        Assert.Equal(Path.Combine(root, "user", "reports"), folders.ReportsWithoutLab);

        var local = Directory.CreateDirectory(Path.Combine(root, "reports"));
        Assert.Equal(local.FullName, folders.ReportsWithoutLab);
    }
}
