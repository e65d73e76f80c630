using System.Globalization;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>A web process beside a worker: real queue libraries on a real Redis, and the example on testdb.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It measures other people's job queues through faults, in real time.")]
public sealed class QueueTests(SideBySide runs)
{
    [Theory]
    [InlineData("bullmq")]
    [InlineData("rq")]
    [NeedsRun("{0}-sound")]
    public async Task Worker_ThatIsSound_Passes(string library)
    {
        var run = await runs[$"{library}-sound"];

        Assert.True(run.Answer.ExitCode == 0, run.Text);
        Assert.Contains("which comes back in a job", run.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("celery-hangs")]
    [InlineData("rq-undeclared")]
    [NeedsRun("{0}")]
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
    [NeedsRun("packer-alone", "packer-supervised")]
    public async Task Example_WhoseWorkerExits_IsToldOfASupervisor_AndPassesWithOne()
    {
        var (alone, supervised) = (await runs["packer-alone"], await runs["packer-supervised"]);

        Assert.Matches(@"FAIL .*\n +The worker stopped taking jobs: .*\n.*rely on a supervisor.*--worker", alone.Text);
        Assert.True(supervised.Answer.ExitCode == 0, supervised.Text);
        Assert.Matches(@"The worker exited .*with code 1, and the test restarted it\.\n +\| redis.*ConnectionError", supervised.Text);
    }

    [Fact]
    [NeedsRun("bullmq-missing")]
    public async Task Worker_ThatNeverStarts_StopsTheTest_WithItsOutput()
    {
        var run = await runs["bullmq-missing"];

        Assert.True(run.Answer.ExitCode == 2, run.Text);
        Assert.Matches("(?s)The worker exited 3 times.*Cannot find module", run.Text);
    }

    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        var (name, variant) = (row.Split('-')[0], row.Split('-')[1]);
        var python = $"'{CondaTools.Find("python3")}'";
        test.Environment["PYTHONDONTWRITEBYTECODE"] = "1";
        if (name is "packer")
        {
            var cd = $"cd '{Path.Combine(Repository.Root, "examples", "python")}'";
            string[] start = variant is "alone"
                ? ["--", "sh", "-c", $"{cd}; {python} orders.py & {python} packer.py; wait"]
                : ["--worker", $"{cd}; {python} packer.py", "--", "sh", "-c", $"{cd}; {python} orders.py"];
            return ["-X", "POST", "--url", $"{test.Url}/{{id}}", "--scenario", "node-failure", .. start];
        }

        if (name is "bullmq")
        {
            PathTools.Require("node");
        }
        (test.Environment["QUEUE"], test.Environment["TRUTH"]) = (name, Path.Combine(folder, "truth.log"));
        var (web, worker) = name switch
        {
            "bullmq" when variant is "missing" => ("node bullmq.mjs", "node missing.mjs"),
            "bullmq" => ("node bullmq.mjs", "node bullmq.mjs worker"),
            "celery" => ($"{python} web.py", $"{python} -m celery -A web worker --pool=solo --without-mingle --without-gossip"),
            _ => ($"{python} web.py", $"'{CondaTools.Find("rq")}' worker --url $REDIS_URL --worker-class rq.worker.SimpleWorker"),
        };
        var source = Path.Combine(Repository.Root, "tests", "libraries", "queues");
        worker = $"cd '{source}'; {worker} & echo $! >\"$TRUTH.pid\"";
        string[] declared = ["--worker", $"{worker}; wait $!", "--", "sh", "-c", $"cd '{source}'; {web}"];
        string[] application = variant switch
        {
            "undeclared" => ["--check-during", "kill -KILL $(cat \"$TRUTH.pid\")", "--", "sh", "-c", $"{worker}; {web}"],
            "hangs" => ["--check-during", "kill -STOP $(cat \"$TRUTH.pid\")", .. declared],
            _ => declared,
        };
        return
        [
            "--server", CondaTools.Find("redis-server"), "--scenario", row is "rq-sound" ? "outage" : "node-failure",
            "--url", $"{test.Url}/{{id}}", .. application,
        ];
    }
}
