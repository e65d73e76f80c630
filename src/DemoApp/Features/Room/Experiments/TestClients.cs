using DemoApp.Features.Audience;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Stands in for the room while no phone takes part in a slide.</summary>
internal sealed class TestClients(ExperimentRunner runner, AudienceView audience, TimeProvider time)
{
    private const int Count = 10;

    /// <summary>A phone learns of a slide with the feed's next heartbeat, and another replica publishes its result later still.</summary>
    private static readonly TimeSpan TimeForPhones = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Attendee[] clients = [.. Enumerable.Range(1, Count).Select(number => new Attendee { Id = $"test client {number}" })];

    /// <summary>Runs until another slide is shown, or a phone has a result on this one.</summary>
    public async Task RunAsync(Trial trial, CancellationToken ct)
    {
        if (audience.Room.Attendees > 0)
        {
            await Task.Delay(TimeForPhones, time, ct);
        }
        while (ReferenceEquals(runner.Current, trial) && trial.Phones.List(trial.Shown.Slide).IsEmpty)
        {
            if (!runner.IsWaiting(Party.Phones))
            {
                Array.ForEach(clients, client => runner.Send(Party.TestClients, client));
            }
            await Task.Delay(Interval, time, ct);
        }
    }
}
