using System.Reflection;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongestFirst))]

namespace DemoApp.Testing;

/// <summary>Tests that take half a minute and more. Those that came last would keep one core waiting to their end.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class StartsEarlyAttribute : Attribute
{
    /// <summary>Their rough duration on two cores.</summary>
    public int Minutes { get; init; } = 1;
}

/// <summary>Begins with the classes that are <see cref="StartsEarlyAttribute"/>, the longest first.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    private static readonly Type[] Long =
        [.. typeof(LongestFirst).Assembly.GetTypes().Where(type => type.IsDefined(typeof(StartsEarlyAttribute), false))];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderByDescending(collection => GetMinutes(collection.TestCollectionDisplayName))];

    private static int GetMinutes(string collection)
    {
        var type = Array.Find(Long, type => collection.Contains(type.FullName!, StringComparison.Ordinal));
        return type?.GetCustomAttribute<StartsEarlyAttribute>()!.Minutes ?? 0;
    }
}
