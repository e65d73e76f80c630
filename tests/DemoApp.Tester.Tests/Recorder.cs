namespace DemoApp.Tester.Tests;

/// <summary>Records an application of tests/libraries/verdicts.py in one scenario, on a real redis-server.</summary>
internal static class Recorder
{
    /// <param name="options">Its command has only the arguments of verdicts.py, and its URL no port.</param>
    public static async Task<Recording> RecordAsync(AppTestOptions options, CancellationToken ct)
    {
        var port = FreePort.Next();
        options = options with
        {
            Command = [CondaTools.Find("python3"), RealLab.GetSourcePath("../libraries/verdicts.py"), .. options.Command],
            Requests = new([.. options.Requests.Urls.Select(url => url.Replace("app", $"127.0.0.1:{port}", StringComparison.Ordinal))]),
        };
        Recording recording = null!;
        await RealLab.UseAsync(options, port, async lab => recording = await RunAsync(lab, ct), ct);
        return recording;
    }

    private static async Task<Recording> RunAsync(TestLab lab, CancellationToken ct)
    {
        await using var application = new Application(lab, TextWriter.Null);
        await application.StartAsync(ct);
        try
        {
            var baseline = await new Learner(lab, application, TextWriter.Null).LearnAsync(ct);
            // The replay polls at other moments, so its watch may end a little later.
            await Task.Delay(TimeSpan.FromSeconds(1), lab.Time, ct);
            var seen = (await new ScenarioRunner(lab, application).RunAsync(lab.Options.Scenarios[0], baseline, ct)).Seen!;
            return new(seen.ReturnedAt, seen.Now, seen.PausedAt, seen.Modes, lab.Log.Read(default), application.Load.Read(default));
        }
        catch (AppTestException)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), lab.Time, ct);
            return new(default, lab.Log.Now, null, [], lab.Log.Read(default), application.Load.Read(default));
        }
    }
}
