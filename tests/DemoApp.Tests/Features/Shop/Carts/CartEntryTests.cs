using DemoApp.Features.Shop.Carts;
using Xunit;

namespace DemoApp.Tests.Features.Shop.Carts;

public sealed class CartEntryTests
{
    [Theory]
    [InlineData("r1:o", "soon|mug:1")]
    [InlineData("r1:o", "|mug:1")]
    [InlineData("r1:o", "-1|mug:1")]
    [InlineData("base:12x", "mug:1")]
    [InlineData("base:-1", "mug:1")]
    [InlineData("base:o", "mug:1")]
    [InlineData("base:a:spoon:1", "10")]
    [InlineData("r1:a:mug:1", "-1")]
    [InlineData("mug", "many")]
    public void Field_ThatIsMalformed_IsNoEntry(string name, string value) => Assert.Null(CartEntry.Read(new(name, value)));
}
