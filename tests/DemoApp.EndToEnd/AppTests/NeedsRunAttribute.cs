using System.Globalization;
using System.Reflection;
using Xunit;
using Xunit.v3;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Names the runs of <see cref="SideBySide"/> that a test reads. In a theory, {0} stands for the first argument.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class NeedsRunAttribute(params string[] rows) : Attribute
{
    public string[] Rows => rows;

    public static IEnumerable<string> GetRows(IXunitTestCase test)
    {
        var method = test.TestMethod.Method;
        var formats = method.GetCustomAttribute<NeedsRunAttribute>()?.Rows ?? [];
        // Depending on the runner, a test case is one row of a theory or the whole theory.
        var arguments = test is XunitTestCase { TestMethodArguments: [var first, ..] }
            ? [first] : method.GetCustomAttributes<InlineDataAttribute>().Select(inline => inline.Data[0]).DefaultIfEmpty();
        return formats.SelectMany(format => arguments.Select(argument => string.Format(CultureInfo.InvariantCulture, format, argument)));
    }
}
