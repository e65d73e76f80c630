using Xunit;

namespace DemoApp.EndToEnd.Running;

public sealed class ToolTests
{
    [Fact]
    public async Task Shell_ThatHangs_IsEndedWithItsChildren()
    {
        PathTools.Require("node");
        const string script = """node -e "setTimeout(console.log, 60_000, 'survived')" & wait""";

        var answer = await Tool.RunAsync("sh", ["-c", script], TimeSpan.FromSeconds(1));

        Assert.True(answer.Hung);
        Assert.Empty(answer.Output);
    }
}
