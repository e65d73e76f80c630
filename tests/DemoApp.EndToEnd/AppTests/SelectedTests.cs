using System.Reflection;
using DemoApp.EndToEnd.AppTests;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestFramework(typeof(SelectedTests))]

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Notes the tests that are left after the filters, because xUnit does not tell a fixture.</summary>
public sealed class SelectedTests(string? configFileName) : XunitTestFramework(configFileName)
{
    private readonly string? configFile = configFileName;

    public SelectedTests()
        : this(null)
    {
    }

    internal static IReadOnlyCollection<IXunitTestCase> All { get; private set; } = [];

    protected override ITestFrameworkExecutor CreateExecutor(Assembly assembly) =>
        new Executor(new XunitTestAssembly(assembly, configFile, assemblyName: null));

    private sealed class Executor(IXunitTestAssembly assembly) : XunitTestFrameworkExecutor(assembly)
    {
        public override ValueTask RunTestCases(
            IReadOnlyCollection<IXunitTestCase> testCases, IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions, CancellationToken cancellationToken)
        {
            All = testCases;
            return base.RunTestCases(testCases, executionMessageSink, executionOptions, cancellationToken);
        }
    }
}
