using Xunit.v3;

namespace DemoApp.Testing;

/// <summary>
/// Marks a test that needs a tool besides the .NET SDK, needs Linux, or takes seconds. <c>./test.sh --ci</c> runs it; <c>./test.sh</c> and
/// a plain <c>dotnet test</c> do not.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class CiTierAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Tier", "Ci")];
}
