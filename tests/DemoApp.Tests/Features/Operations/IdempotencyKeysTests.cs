using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class IdempotencyKeysTests
{
    [Fact]
    public void Key_SentAgainToWhicheverReplica_NamesTheSameOperation()
    {
        Assert.Equal(IdempotencyKeys.IdOf("k"), IdempotencyKeys.IdOf("k"));
        Assert.NotEqual(IdempotencyKeys.IdOf("k"), IdempotencyKeys.IdOf("l"));
        Assert.Equal(12, IdempotencyKeys.IdOf("k").Length);
    }

    [Fact]
    public void NoKey_NamesAnotherOperationEachTime() => Assert.NotEqual(IdempotencyKeys.IdOf(null), IdempotencyKeys.IdOf(null));

    [Fact]
    public void Key_ThatIsTooLong_IsMalformed() =>
        Assert.Equal(400, Assert.Throws<OperationRefusedException>(() => IdempotencyKeys.IdOf(new string('k', 201))).Refusal.Status);

    [Fact]
    public void Origin_TellsTheSameRequestFromAnother()
    {
        var none = ImmutableDictionary<string, string>.Empty;
        var origin = new OperationOrigin(new BreakRequest(["a"], TimeLimit: "5", Then: "repair"), none, none);

        Assert.True(origin.IsOf(new BreakRequest((List<string>)["a"], TimeLimit: "5", Then: "repair")));
        Assert.False(origin.IsOf(new BreakRequest(["b"], TimeLimit: "5", Then: "repair")));
    }
}
