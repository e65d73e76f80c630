using System.Text;
using DemoApp.Features.Drill;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Storage;
using DemoApp.Features.Workshop;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Files;

namespace DemoApp.Features.LabAdmin.NewLab;

/// <summary>
/// The request for a new lab, as a marker in the data directory. The next start does the deleting and removes the marker last, so it makes
/// no difference whether that start is in this process or follows a kill.
/// </summary>
internal sealed class NewLabFiles(string folder)
{
    public bool IsRequested => File.Exists(Marker);

    private string Marker => Path.Combine(folder, "demoapp-new-lab");

    private string IdFile => Path.Combine(folder, "demoapp-lab-id");

    /// <summary>The marker is empty, so that it fits on a disk which the last class has filled.</summary>
    public void Request() => File.Open(Marker, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite).Dispose();

    /// <summary>Returns a text that changes with each new lab. It is empty for the directory's first lab.</summary>
    public string ReadLabId() => File.Exists(IdFile) ? File.ReadAllText(IdFile) : "";

    /// <summary>Deletes the application's records. By now the lab has locked the directory, and has deleted its clusters.</summary>
    /// <exception cref="LabConfigurationException">A file cannot be deleted.</exception>
    public void Complete(ReportOptions reports)
    {
        try
        {
            DrillStore.Delete(folder);
            ProgressStore.Delete(folder);
            new ReportFiles(reports.Directory).DeleteAll(reports.Mode);
            AtomicFile.Write(IdFile, file => file.Write(Encoding.ASCII.GetBytes($"{Guid.NewGuid():N}")));
            File.Delete(Marker);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new LabConfigurationException($"The last lab cannot be deleted: {e.Message} Fix that, and start DemoApp again.", e);
        }
    }
}
