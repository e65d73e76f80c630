using System.Globalization;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>A web process beside a worker: real queue libraries on a real Redis, and the example on testdb.</summary>
[Collection(typeof(DefaultLimits))]
public sealed class QueueTests(SideBySide runs)
{
    internal static IEnumerable<string> Rows =>
        ["rq-KILL", "celery-STOP", "bullmq-KILL", "rq-sound", "celery-sound", "bullmq-sound", "packer-alone", "packer-supervised"];

    [Theory]
    [InlineData("bullmq")]
    [InlineData("celery")]
    [InlineData("rq")]
    public async Task Worker_ThatIsSound_Passes(string library)
    {
        var run = await runs[$"{library}-sound"];

        Assert.True(run.Answer.ExitCode == 0, run.Text);
        Assert.Contains("which comes back in a job", run.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("bullmq-KILL")]
    [InlineData("celery-STOP")]
    [InlineData("rq-KILL")]
    public async Task Worker_ThatIsKilledOrHangs_Fails_WithTheCountOfItsOwnLog(string row)
    {
        var run = await runs[row];

        var sentence = Regex.Match(run.Text, @"\n +The worker stopped taking jobs: (\d+) of (\d+) were never taken\.");
        Assert.True(run.Answer.ExitCode == 1 && sentence.Success, run.Text);
        Assert.DoesNotContain("before the fault", run.Text, StringComparison.Ordinal);
        var jobs = File.ReadLines(Path.Combine(run.Folder, "truth.log")).Select(line => line.Split(' '))
            .ToLookup(words => words[0], words => words[1]);
        var counts = sentence.Groups.Values.Skip(1).Select(group => int.Parse(group.Value, CultureInfo.InvariantCulture)).ToList();
        // The requests go on for a moment after the verdict, and the worker may have taken a job that it never finished.
        Assert.InRange(jobs["accepted"].TakeLast(counts[1]).Except(jobs["done"]).Count(), counts[0], counts[0] + 5);
    }

    [Fact]
    public async Task Example_WhoseWorkerExits_IsToldOfASupervisor_AndPassesWithOne()
    {
        var (alone, supervised) = (await runs["packer-alone"], await runs["packer-supervised"]);

        Assert.Matches(@"FAIL .*\n +The worker stopped taking jobs: .*rely on a supervisor.*while :; do WORKER", alone.Text);
        Assert.True(supervised.Answer.ExitCode == 0, supervised.Text);
    }

    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        var (name, variant) = (row.Split('-')[0], row.Split('-')[1]);
        var python = CondaTools.Find("python3");
        test.Environment["PYTHONDONTWRITEBYTECODE"] = "1";
        if (name is "packer")
        {
            var packer = variant is "alone" ? $"{python} packer.py; wait" : $"while :; do {python} packer.py; sleep 1; done";
            var script = $"cd '{Path.Combine(Repository.Root, "examples", "python")}'; {python} orders.py & {packer}";
            return ["-X", "POST", "--url", $"{test.Url}/{{id}}", "--scenario", "outage", "--", "sh", "-c", script];
        }

        (test.Environment["QUEUE"], test.Environment["TRUTH"]) = (name, Path.Combine(folder, "truth.log"));
        var (web, worker) = name switch
        {
            "bullmq" => ("node bullmq.mjs", "node bullmq.mjs worker"),
            "celery" => ($"{python} web.py", $"{python} -m celery -A web worker --pool=solo --without-mingle --without-gossip"),
            _ => ($"{python} web.py", $"{CondaTools.Find("rq")} worker --url $REDIS_URL --worker-class rq.worker.SimpleWorker"),
        };
        var source = Path.Combine(Repository.Root, "tests", "libraries", "queues");
        string[] options = variant is "sound" ? [] : ["--check-during", $"kill -{variant} $(cat \"$TRUTH.pid\")"];
        if (row is "rq-sound")
        {
            // RQ exits if it loses its connection during a job, and its new process needs time to start.
            (worker, options) = ($"while :; do {worker}; done", ["--back-within", "15s"]);
        }
        return
        [
            "--server", CondaTools.Find("redis-server"), "--scenario", name is "rq" ? "outage" : "node-failure",
            "--url", $"{test.Url}/{{id}}", .. options,
            "--", "sh", "-c", $"cd '{source}'; {worker} & echo $! >\"$TRUTH.pid\"; {web}",
        ];
    }
}
