using DemoApp.Tester.Clients;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>
/// Names a setting only if the full tier runs this client or framework with it, on this topology. Each member is a sentence, or null.
/// </summary>
internal sealed class ProvedSettings(Observation seen)
{
    /// <summary>The settings were proved at the default limits, and may miss stricter ones.</summary>
    private static readonly AppTestOptions Defaults = new([]);

    private readonly Framework? framework = Framework.Find(seen.Baseline);
    private readonly bool hasTimeout = new TimeoutRules(seen).Find() is not null;

    public string? Timeout => AddUnseenOptions(Choose(ClientTimeout, framework?.Timeout, Library.Sentinel?.Timeout));

    public string? TimeoutChecks => Choose(Library.TimeoutChecks);

    public string? Fallback => Library.Fallback is { } fallback ? $"{fallback} {Library.Page} shows both." : null;

    public string? Reconnect => Choose(Library.Reconnect, framework?.Reconnect);

    public string? DeadConnection => AddUnseenOptions(
        Choose(UnlessInPlace(Library.DeadConnections), hasTimeout ? null : framework?.Timeout, note: Library.DeadConnectionsNote));

    /// <summary>The framework's name, if it runs the worker's loop and no setting is known that finds a dead connection there.</summary>
    public string? FrameworkWithoutDeadWorker => framework is { DeadConnections: null } ? framework.Name : null;

    public string? DeadWorker => Choose(null, framework?.DeadConnections);

    public string? DeadSubscriber => AddUnseenOptions(Choose(Library.Subscriber, framework?.DeadConnections));

    public string? ReadOnly => Choose(Library.ReadOnly, note: Library.ReadOnlyNote);

    public string? ColdStart => AddUnseenOptions(Choose(Library.ColdStart));

    public string? HungMaster => Choose(null, onSentinel: UnlessInPlace(Library.Sentinel?.HungMaster));

    public string? HungSentinel => Choose(null, onSentinel: Library.Sentinel?.HungSentinel);

    public string? Switchover => Choose(null, onSentinel: Library.Sentinel?.Switchover);

    private ClientLibrary Library => seen.Library;

    private string ClientTimeout => Library.TimeoutChecks is { } checks ? $"{Library.Timeout} with {checks}" : Library.Timeout;

    /// <summary>
    /// Drops a setting that begins by repeating the timeout which the application has shown. A pool around that timeout is new advice.
    /// </summary>
    private string? UnlessInPlace(string? setting) =>
        hasTimeout && setting?.StartsWith(Library.Timeout, StringComparison.Ordinal) is true ? null : setting;

    /// <summary>The user may have this setting already, in an address that the test has replaced without seeing it.</summary>
    private string? AddUnseenOptions(string? advice)
    {
        if (advice is null || framework is not null || !seen.MayHaveReplacedOptions || Library.AddressWithOptions is not { } variable)
        {
            return advice;
        }
        return $"{advice}\nThe test has replaced your address without seeing it. If it has options, repeat them in --env '{variable}'.";
    }

    /// <param name="note">Follows <paramref name="forClient"/>.</param>
    private string? Choose(string? forClient, string? forFramework = null, string? onSentinel = null, string? note = null)
    {
        if (seen.Options.MaxWait < Defaults.MaxWait || seen.Options.BackWithin < Defaults.BackWithin)
        {
            return null;
        }
        if (framework is not null)
        {
            var isProved = !seen.Options.UsesSentinel && (Library == ClientLibrary.Unknown || Library.Name == framework.Client);
            return isProved && forFramework is not null ? $"In {framework.Name}, use {forFramework}." : null;
        }

        // A client's timeouts would also cut off a blocking read, and in some clients an idle subscription.
        var work = seen.Baseline.Expectations;
        var subscribes = work.Any(expected => expected.Kind == ActivityKind.Subscription);
        if (!Library.IsProved || work.Any(expected => expected.IsWorker || expected.BlocksFor is not null)
            || (subscribes && (seen.Options.UsesSentinel || Library.Subscriber is null)))
        {
            return null;
        }
        var setting = seen.Options.UsesSentinel ? onSentinel : forClient;
        return setting is null ? null : Describe(setting, note);
    }

    /// <summary>The wire does not show a client's options, and the page's reader may have set them already.</summary>
    private string Describe(string setting, string? note)
    {
        if (Library.Page is not { } page)
        {
            return $"In {Library.Name}, use {setting}. {note ?? "A framework on top may spell that differently."}";
        }
        string?[] lines = [$"In {Library.Name}, check that you use {setting}.", note, $"{page} shows where that goes."];
        return string.Join('\n', lines.OfType<string>());
    }
}
