using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestClassOrderer(typeof(SeededOrder))]
[assembly: TestMethodOrderer(typeof(SeededOrder))]
[assembly: TestCaseOrderer(typeof(SeededOrder))]

namespace DemoApp.Testing;

/// <summary>
/// Shuffles the tests of a collection by their names and a seed. xunit's own order depends on the assembly's path, so a test that
/// depends on another one would fail only in some checkouts.
/// </summary>
public sealed class SeededOrder : ITestClassOrderer, ITestMethodOrderer, ITestCaseOrderer
{
    private static readonly long Seed = ReadSeed();

    public IReadOnlyCollection<TTestClass?> OrderTestClasses<TTestClass>(IReadOnlyCollection<TTestClass?> testClasses)
        where TTestClass : ITestClass => Shuffle(testClasses, testClass => testClass?.TestClassName, Seed);

    public IReadOnlyCollection<TTestMethod?> OrderTestMethods<TTestMethod>(IReadOnlyCollection<TTestMethod?> testMethods)
        where TTestMethod : ITestMethod => Shuffle(testMethods, method => method?.MethodName, Seed);

    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : ITestCase => Shuffle(testCases, testCase => testCase.TestCaseDisplayName, Seed);

    /// <summary>A negative seed gives the reverse order, so that two runs try each pair of tests in both orders.</summary>
    internal static List<T> Shuffle<T>(IEnumerable<T> tests, Func<T, string?> getName, long seed)
    {
        var shuffled = tests.OrderBy(test => Hash($"{Math.Abs(seed)} {getName(test)}"), StringComparer.Ordinal).ToList();
        if (seed < 0)
        {
            shuffled.Reverse();
        }

        return shuffled;
    }

    /// <summary><see cref="string.GetHashCode()"/> would differ in each process.</summary>
    private static string Hash(string text) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static long ReadSeed()
    {
        var seed = Environment.GetEnvironmentVariable("ORDER_SEED");
        return string.IsNullOrEmpty(seed) ? 1 : long.Parse(seed, CultureInfo.InvariantCulture);
    }
}
