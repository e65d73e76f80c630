using System.Security.Claims;
using DemoApp.Auth.Issuer;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class IssuerOptionsTests
{
    private readonly IssuerOptions issuer = new() { Value = "presenters" };

    [Theory]
    [InlineData("groups=staff groups=presenters", true)]
    [InlineData("groups=/presenters", true)]
    [InlineData("groups=/former/presenters", false)]
    [InlineData("groups=presenters-to-be", false)]
    [InlineData("name=presenters", false)]
    public void User_IsAPresenter_OnlyWithTheWholeValueInTheClaim(string claims, bool isPresenter) =>
        Assert.Equal(isPresenter, issuer.IsPresenter(CreateUser(claims)));

    [Theory]
    [InlineData("name=bob", "The issuer sent no claim 'groups'. Configure the client to include it")]
    [InlineData("hasgroups=true", "Your account is in too many groups for 'groups' to be sent. Use an app role instead")]
    [InlineData("groups=a groups=b", "Its claim 'groups' has 'a', 'b'")]
    [InlineData("groups=a groups=b groups=c groups=d groups=e groups=f", "Its claim 'groups' has 'a', 'b', 'c', 'd', 'e' and more")]
    public void Refusal_SaysWhatTheIssuerSent(string claims, string text) => Assert.Equal(text, issuer.Found(CreateUser(claims)));

    [Theory]
    [InlineData("sub=17 email=bob@example.com preferred_username=bob", "bob")]
    [InlineData("sub=17 preferred_username=", "17")]
    [InlineData("groups=staff", "somebody")]
    public void Name_IsTheMostReadableClaim(string claims, string name) => Assert.Equal(name, IssuerOptions.NameOf(CreateUser(claims)));

    private static ClaimsPrincipal CreateUser(string claims) =>
        new(new ClaimsIdentity(claims.Split(' ').Select(claim => claim.Split('=')).Select(pair => new Claim(pair[0], pair[1]))));
}
