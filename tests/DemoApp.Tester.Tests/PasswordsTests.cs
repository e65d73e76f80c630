using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class PasswordsTests
{
    [Theory]
    [InlineData("redis-cli -a s3/cret PING", "redis-cli -a *** PING")]
    [InlineData("REDIS_URL=redis://shop:s3%2Fcret@db:6379", "REDIS_URL=redis://***@db:6379")]
    [InlineData("cannot reach postgres://ada:an@ther@db/shop", "cannot reach postgres://***@db/shop")]
    [InlineData("a long line that ends in s3/cr…", "a long line that ends in ***…")]
    [InlineData("--Cache=db:6379,Password=an;other,ssl=true", "--Cache=db:6379,Password=***,ssl=true")]
    [InlineData("DB_PASSWORD='an other' npm start", "DB_PASSWORD=*** npm start")]
    [InlineData("GET http://shop:5000/users/ada@example.org", "GET http://shop:5000/users/ada@example.org")]
    public void Text_IsShownWithoutPasswords(string text, string shown) => Assert.Equal(shown, Passwords.Hide(text, "s3/cret"));
}
