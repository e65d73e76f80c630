using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace DemoApp.Features.Operations;

/// <summary>Section <c>Operations</c>.</summary>
/// <param name="Deadline">After which an operation that is not over has failed.</param>
/// <param name="Lease">After which one whose replica says nothing is taken over by another.</param>
/// <param name="RemoveNodes">
/// Whether the operator can remove nodes of a cluster. The lab's can; that of Redis Enterprise cannot:
/// https://redis.io/docs/latest/operate/kubernetes/recommendations/sizing-on-kubernetes
/// </param>
internal sealed record OperationOptions(TimeSpan Deadline, TimeSpan Lease, bool RemoveNodes = false)
{
    public static readonly OperationOptions Default = new(TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(10));

    /// <summary>A holder has several tries before its lease runs out.</summary>
    public TimeSpan Renewal => Lease / 5;

    /// <exception cref="OptionsValidationException">A mistake in the section.</exception>
    public static OperationOptions Read(IConfiguration configuration)
    {
        var mistakes = new List<string>();
        var read = new OperationOptions(
            Duration("Deadline", Default.Deadline, TimeSpan.FromSeconds(1)), Duration("Lease", Default.Lease, TimeSpan.FromSeconds(2)),
            Flag("RemoveNodes"));
        return mistakes.Count == 0 ? read : throw new OptionsValidationException("Operations", typeof(OperationOptions), mistakes);

        bool Flag(string key)
        {
            if (configuration[$"Operations:{key}"] is not { Length: > 0 } text)
            {
                return false;
            }
            if (bool.TryParse(text, out var value))
            {
                return value;
            }
            mistakes.Add($"Operations:{key} is '{text}'. Use true or false.");
            return false;
        }

        TimeSpan Duration(string key, TimeSpan usual, TimeSpan least)
        {
            if (configuration[$"Operations:{key}"] is not { Length: > 0 } text)
            {
                return usual;
            }
            if (TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var value) && value >= least && value <= TimeSpan.FromHours(24))
            {
                return value;
            }
            mistakes.Add($"Operations:{key} is '{text}'. Use a time from {least} to 24 hours, such as {usual}.");
            return usual;
        }
    }
}
