using Xunit.v3;

namespace DemoApp.Testing;

/// <summary>Marks a test that only <c>./test.sh --all</c> runs. It outranks <see cref="CiTierAttribute"/>.</summary>
/// <param name="reason">Says why the test is long, or why the machine's speed can decide its verdict.</param>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class FullTierAttribute(string reason) : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Tier", "Full"), new("Reason", reason)];
}
