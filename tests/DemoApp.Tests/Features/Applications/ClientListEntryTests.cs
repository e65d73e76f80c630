using DemoApp.Features.Applications;
using Xunit;

namespace DemoApp.Tests.Features.Applications;

public sealed class ClientListEntryTests
{
    [Theory]
    [InlineData("age=5 cmd=NULL tot-cmds=0", "")]
    [InlineData("age=5 cmd=ping tot-cmds=1", "")]
    [InlineData("age=5 cmd=ping tot-cmds=2", "")]
    [InlineData("age=1 cmd=get tot-cmds=1", "")]
    [InlineData("age=5 cmd=get tot-cmds=1", "10.0.0.1")]
    [InlineData("age=5 cmd=ping tot-cmds=3", "10.0.0.1")]
    [InlineData("age=5 cmd=ping", "10.0.0.1")]
    [InlineData("age=5 cmd=ping tot-cmds=2 name=worker", "worker")]
    public void HealthCheck_IsNoApplication_EvenIfAStallKeptItOpen(string fields, string application) =>
        Assert.Equal(application, Assert.Single(ClientListEntry.ReadAll($"addr=10.0.0.1:5 {fields}")).Application);
}
