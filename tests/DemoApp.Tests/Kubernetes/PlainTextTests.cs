using DemoApp.Kubernetes;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

public sealed class PlainTextTests
{
    [Fact]
    public void Text_OfMoreThan256Characters_IsCut()
    {
        Assert.Equal(new string('a', 256), PlainText.Of(new string('a', 256)));
        Assert.Equal(new string('a', 255) + "…", PlainText.Of(new string('a', 257)));
    }
}
