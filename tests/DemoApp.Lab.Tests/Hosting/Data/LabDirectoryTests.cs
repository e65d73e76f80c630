using System.Diagnostics;
using System.Globalization;
using DemoApp.Lab.Database.Tests;
using DemoApp.Lab.Hosting;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting.Data;

public sealed class LabDirectoryTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-data-");

    private string Root => Path.Combine(folder.FullName, "lab");

    public void Dispose() => folder.Delete(true);

    [Fact]
    public void Directory_OfAnotherProgram_IsInUse()
    {
        using var first = Open();
        // This would be refused for its format, if the files of a running lab were read.
        File.WriteAllText(Path.Combine(Root, "format"), "999");
        Assert.Equal(
            $"Lab:DataDirectory {Root} is in use by another program. Stop that one, or set Lab:DataDirectory to another folder.", Refusal());
    }

    [Fact]
    public void Directory_WithAFileThatAccessIsDeniedTo_MayNotBeWritten()
    {
        // The system's answer is the same as to a user without the right, and an administrator gets it too.
        Directory.CreateDirectory(Path.Combine(Root, "lock"));
        Assert.Equal(
            $"Lab:DataDirectory {Root} cannot be written by {Environment.UserName}: Access to the path '{Path.Combine(Root, "lock")}' is denied. "
            + "Change its owner or permissions, or set Lab:DataDirectory to another folder.",
            Refusal());
    }

    [Fact]
    [CiTier]
    public void Directory_OnAFullDisk_NamesTheDisk()
    {
        using var disk = new SmallDisk(Root);
        Open().Dispose();
        disk.Fill();
        Assert.Equal(
            $"Lab:DataDirectory {Root} is on a disk that is full. Free some space, or set Lab:DataDirectory to another folder.", Refusal());
        disk.MakeRoom();
        Open().Dispose();
    }

    [Fact]
    [CiTier]
    public void Directory_OnAReadOnlyDisk_IsReadOnly()
    {
        using var disk = new SmallDisk(Root);
        Open().Dispose();
        Process.Run("mount", ["-o", "remount,ro", Root]);
        Assert.Equal(
            $"Lab:DataDirectory {Root} is read-only. Make its disk writable, or set Lab:DataDirectory to another folder.", Refusal());
    }

    [Theory]
    [InlineData("format", "2\n")]
    [InlineData("clusters/demo-clustera/kubernetes.jsonl", "{\"format\":2}\n")]
    [InlineData("clusters/demo-clusterb/kubernetes.jsonl", "{\"v\":0,\"t\":\"\",\"k\":\"\",\"format\":3}\nwhatever")]
    public void Directory_OfANewerRelease_IsLeftAsItIs(string file, string content)
    {
        var path = Path.GetFullPath(file, Root);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, content);
        var format = content.First(char.IsDigit) is '0' ? 3 : 2;
        foreach (var isReset in (bool[])[false, true])
        {
            Assert.Equal(
                string.Create(CultureInfo.InvariantCulture, $"Lab:DataDirectory {Root} was written by a newer DemoApp: {path} has format {format}, ")
                + "and this one reads up to 1. Nothing was changed. Start the newer DemoApp, or set Lab:DataDirectory to another folder.",
                Refusal(isReset));
        }

        Assert.Equal([path], Directory.GetFiles(Root, "*", SearchOption.AllDirectories));
        Assert.Equal(content, File.ReadAllText(path));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("1\n")]
    public void Directory_OfTheFirstRelease_SaysItsFormatAfterwards(string? marker)
    {
        Directory.CreateDirectory(Root);
        if (marker is not null)
        {
            File.WriteAllText(Path.Combine(Root, "format"), marker);
        }

        Open().Dispose();
        Assert.Equal("1\n", File.ReadAllText(Path.Combine(Root, "format")));
    }

    [Theory]
    [InlineData("kubeconfig", "kubeconfig")]
    [InlineData("clusters/prod/apps.yaml", "clusters/")]
    [InlineData("pki/ca.key", "pki/")]
    [InlineData("format", "format")]
    [InlineData("lock", "lock")]
    public void Directory_WithAUsersFileUnderANameOfTheLab_IsLeftAsItIs(string file, string named)
    {
        var path = Write(file, "mine");

        foreach (var isReset in (bool[])[false, true])
        {
            Assert.Equal(
                $"Lab:DataDirectory {Root} has files that the lab would overwrite and did not write: {named}. Nothing was changed. "
                + "Set Lab:DataDirectory to a new or empty folder, or move them away.",
                Refusal(isReset));
        }

        Assert.Equal([path], Directory.GetFiles(Root, "*", SearchOption.AllDirectories));
        Assert.Equal("mine", File.ReadAllText(path));
    }

    [Theory]
    [InlineData("users:\n", "users:\n- name: kind-a\n  user:\n    token: mine\n", false)]
    [InlineData("users:\n", "users:\n- name: kind-a\n  user:\n    token: mine\n", true)]
    [InlineData("- name: viewer\n  user:\n    token:", "#", false)]
    [InlineData("- name: demo-clustera-view", "- name: mine", false)]
    [InlineData("kind: Config", "kind: [", true)]
    [InlineData("kind: Config", "users: twice", false)]
    public void Kubeconfig_ThatWasEdited_IsKeptBesideTheNewOne(string text, string replacement, bool isReset)
    {
        Open().Dispose();
        var edited = File.ReadAllText(Path.Combine(Root, "kubeconfig")).Replace(text, replacement, StringComparison.Ordinal);
        Write("kubeconfig", edited);

        using var again = Open(isReset);

        var kept = Assert.Single(Directory.GetFiles(Root, "kubeconfig.yours-*"));
        Assert.Equal(edited, File.ReadAllText(kept));
        Assert.EndsWith($"Your file was saved as {kept}", Assert.Single(again.Directory.Damage), StringComparison.Ordinal);
    }

    [Fact]
    public void Kubeconfig_WithAnotherCurrentContext_IsOnlyWrittenAgain()
    {
        Open().Dispose();
        var text = File.ReadAllText(Path.Combine(Root, "kubeconfig"));
        Write("kubeconfig", text.Replace("context: demo-clustera", "context: demo-clusterb", StringComparison.Ordinal));

        using var again = Open();

        Assert.Empty(again.Directory.Damage);
    }

    [Fact]
    public void Directory_OfTheFirstReleaseWithItsKubeconfig_Opens()
    {
        Open().Dispose();
        File.Delete(Path.Combine(Root, "format"));
        var token = File.ReadAllText(Path.Combine(Root, "pki", "token"));

        using var again = Open();

        Assert.Equal(token, again.Authority.Token);
    }

    [Fact]
    public void Reset_InAFolderThatAlsoHasAUsersFiles_DeletesOnlyTheLabs()
    {
        Open(clusters: 3).Dispose();
        var token = File.ReadAllText(Path.Combine(Root, "pki", "token"));
        File.AppendAllText(Path.Combine(Root, "clusters", "written.txt"), "../notes\n");
        string[] users =
        [
            Write("clusters/prod/apps.yaml", "mine"), Write("clusters/demo-clustera-backup/kubernetes.jsonl", ""),
            Write("notes/today.md", "mine"), Write("pki/prod.key", "mine"), Write("pki/token.txt", "mine"),
            Write("clusters/demo-clustera/notes.txt", "mine"), Write("clusters/demo-clustera/demo-clustera-notes/today.md", "mine"),
        ];
        string[] labs =
        [
            Write("clusters/demo-clustera/kubernetes.jsonl", ""), Write("clusters/demo-clusterc/running", ""),
            Write("pki/ca.pem.damaged-20270105-120000", ""), Write("clusters/demo-clustera/faults.json.damaged-20270105-120000", ""),
            Write("clusters/demo-clustera/checkpoint.json.new", ""), Write("clusters/demo-clustera/demo-clustera-2/value-1.tmp", ""),
        ];

        using var reset = Open(isReset: true);

        Assert.Equal(users, users.Concat(labs).Where(File.Exists));
        Assert.NotEqual(token, reset.Authority.Token);
    }

    [Fact]
    public void Reset_InAFolderOfAnEarlierRelease_DeletesOnlyTheConfiguredClusters()
    {
        Write("format", "1\n");
        var configured = Write("clusters/demo-clusterb/kubernetes.jsonl", "");
        var third = Write("clusters/demo-clusterc/kubernetes.jsonl", "");

        Open(isReset: true).Dispose();
        Assert.Equal((false, true), (File.Exists(configured), File.Exists(third)));

        Open(isReset: true, clusters: 3).Dispose();
        Assert.False(File.Exists(third));
    }

    [Fact]
    public void Cluster_WhoseNameAUsersFolderHas_IsRefused()
    {
        Open().Dispose();
        var mine = Write("clusters/demo-clusterc/apps.yaml", "mine");

        var refusal = Assert.Throws<LabConfigurationException>(() => Open(isReset: true, clusters: 3));

        Assert.Contains("did not write: clusters/demo-clusterc/.", refusal.Message, StringComparison.Ordinal);
        Assert.True(File.Exists(mine));
    }

    private string Write(string file, string content)
    {
        var path = Path.GetFullPath(file, Root);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, content);
        return path;
    }

    private string Refusal(bool isReset = false) => Assert.Throws<LabConfigurationException>(() => Open(isReset)).Message;

    /// <summary>As a lab does that is about to start.</summary>
    private LabPlan Open(bool isReset = false, int clusters = 2) => LabPlan.Make(
        new() { DataDirectory = Root, Reset = isReset, Clusters = clusters, KubernetesPort = 0, TestdbPort = 0 },
        TimeProvider.System.GetUtcNow());
}
