using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class CommandLineErrorTests
{
    [Theory]
    [InlineData("check --list", "--list only works with the drill command.")]
    [InlineData("[debug]", "'[debug]' is not a command.")]
    public async Task Word_InTheWrongPlace_StartsNothing(string line, string message)
    {
        var run = await CommandRun.RunAsync(line.Split(' '));

        Assert.Equal(1, run.ExitCode);
        Assert.Null(run.Start);
        Assert.StartsWith(message, run.Errors[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--url ftp://a", "--url is 'ftp://a'. Use an address such as")]
    [InlineData("--url http://a --method P0ST", "--method is 'P0ST'. Use a method such as POST.")]
    [InlineData("--port many", "--port is 'many'. Use a number")]
    [InlineData("--port 65536", "--port is '65536'. Use a number")]
    [InlineData("--max-wait 0s", "--max-wait is '0s'. Use a time with a unit")]
    [InlineData("--max-wait 2h", "--max-wait is '2h'. Use a time with a unit")]
    [InlineData("--listen here", "--listen is 'here'. Use an IPv4 address")]
    [InlineData("--listen ::1", "--listen is '::1'. Use an IPv4 address")]
    [InlineData("--redis redis+cluster://db", "Cluster mode is not supported")]
    [InlineData("--redis db:6379,abortConnect=false", "--redis has options after a comma")]
    [InlineData("--cacert missing.pem", "--cacert is 'missing.pem'. Use a PEM file with a certificate.")]
    [InlineData("--learn 0s", "--learn is '0s'. Use a time with a unit")]
    [InlineData("--learn 61m", "--learn is '61m'. Use a time with a unit")]
    [InlineData("--learn soon", "--learn is 'soon'. Use a time with a unit")]
    [InlineData("--redis http://db", "--redis has the scheme http.")]
    public async Task Test_WithAnInvalidValue_IsNotRun(string line, string message)
    {
        var run = await CommandRun.RunAsync(["test", .. line.Split(' '), "--", "app"]);

        Assert.Equal(2, run.ExitCode);
        Assert.Null(run.Test);
        Assert.StartsWith(message, run.Errors[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Test_WithAValidMethod_UsesIt()
    {
        var run = await CommandRun.RunAsync("test", "--url", "http://a", "--method", "PUT", "--", "app");

        Assert.Equal(HttpMethod.Put, run.Test!.Requests.Method);
    }

    [Fact]
    public async Task Test_WithAFileWithoutCertificates_IsNotRun()
    {
        var file = Path.GetTempFileName();
        try
        {
            var run = await CommandRun.RunAsync("test", "--cacert", file, "--", "app");

            Assert.Equal($"--cacert is '{file}'. Use a PEM file with a certificate.", run.Errors[0]);
        }
        finally
        {
            File.Delete(file);
        }
    }

    /// <summary>A script passes an empty word for a variable that is not set.</summary>
    [Theory]
    [InlineData("'' is not a command.", "")]
    [InlineData("--method is ''.", "test", "--url", "http://a", "--method", "", "--", "app")]
    public async Task Word_ThatIsEmpty_StartsNothing(string message, params string[] words)
    {
        var run = await CommandRun.RunAsync(words);

        Assert.Equal((null, null), (run.Start, run.Test));
        Assert.StartsWith(message, run.Errors[0], StringComparison.Ordinal);
    }
}
