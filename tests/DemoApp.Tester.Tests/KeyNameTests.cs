using System.Buffers.Text;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>How the output names a key.</summary>
public sealed class KeyNameTests
{
    [Theory]
    [InlineData("myapp:k3Jd9s0AAb-QaWtYsY_x", "myapp:*")]
    [InlineData("sess:k3Jd9s0AAbQaWtYsYk3Jd9s0AAb-x", "sess:*")]
    [InlineData("session_k3Jd9s0AAb-QaWtYsY_x:items", "session_*:items")]
    [InlineData("db-17", "db-*")]
    [InlineData("order-17", "order-*")]
    [InlineData("order:17-lock", "order:*-lock")]
    [InlineData("api:v2:cart", "api:v*:cart")]
    [InlineData("UserIDToIPAddressMap", "UserIDToIPAddressMap")]
    [InlineData("MyApp_PendingOrders_EU", "MyApp_PendingOrders_EU")]
    [InlineData("_kombu.binding.celery", "_kombu.binding.celery")]
    public void Key_LosesItsRandomPart_AndKeepsItsWords(string key, string name) => Assert.Equal($"SET {name}", $"{Create(key)}");

    /// <summary>The ids are those of express-session. A few of them happen to look like words.</summary>
    [Fact]
    public void Ignore_ThatOneRunAdvises_NearlyAlwaysMatchesTheNextRunsSession()
    {
        var random = new Random(1);

        var matches = Enumerable.Range(0, 1000).Count(_ => CreateSession().HasName($"{CreateSession()}"));

        Assert.InRange(matches, 930, 1000);

        Activity CreateSession()
        {
            var bytes = new byte[24];
            random.NextBytes(bytes);
            return Create($"sess:{Base64Url.EncodeToString(bytes)}");
        }
    }

    private static Activity Create(string key) => Activity.Create(ActivityKind.Command, "SET", key);
}
