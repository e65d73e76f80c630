using DemoApp.Lab.Database.Endpoint;
using Xunit;

namespace DemoApp.Lab.Tests.Database.Endpoint;

public sealed class ClientListResponseTests
{
    [Fact]
    public void Whole_ListOfTheNode_HasANameForEachClient_AndNoneOfItsOwnParts() => Assert.Equal(
        "id=6 addr=127.0.0.1:5 laddr=127.0.0.1:6 name=shop age=0 user=default tot-cmds=9\nid=7 addr=127.0.0.1:7 laddr=127.0.0.1:6 name= age=0 user=default\n",
        ClientListResponse.Rewrite(
            "id=1 addr=127.0.0.1:0 laddr=127.0.0.1:0 age=1 user=default\nid=6 addr=127.0.0.1:5 laddr=127.0.0.1:6 name=shop age=0 user=default\n"
            + "id=7 addr=127.0.0.1:7 laddr=127.0.0.1:6 age=0 user=default\n",
            address => address == "127.0.0.1:5" ? 9 : null));
}
