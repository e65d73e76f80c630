using System.Diagnostics;
using System.Net;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>One phone and then a whole room take part in the slide "defaults", while the other cluster's shop is in use.</summary>
internal static class ExperimentWaits
{
    private const int ShopRate = 50;

    /// <summary>A page pauses for 1.5 to 2.5 s. The library looks for timeouts once a second, so the pause decides the next wait.</summary>
    private static readonly double[] Pauses = [1.6, 2.2, 1.8, 2.4, 2.0];

    private static readonly int Phones = Runs.Size(3000, quick: 100), Rounds = Runs.Size(Pauses.Length, quick: 1);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab(pace: 0.1) { Settings = [Room.TrustsProxy] };
        await lab.StartAsync(ct);
        using var presenter = lab.CreatePresenter();
        var talk = await Room.StartTalkAsync(lab, presenter, ct);
        await using var room = new Room(Phones, lab.Server.Address, (_, _) => { });
        await room.ArriveAsync(ct);
        await Room.ShowSlideAsync(lab, presenter, talk, "ask-pods", ct);
        (await presenter.PostAsync($"{talk}/next?act=break", null, ct)).EnsureSuccessStatusCode();
        await Room.ShowSlideAsync(lab, presenter, talk, "defaults", ct);

        using var load = new SteadyLoad(lab.Server.Address);
        await load.RunAsync(ShopRate, GetOtherShop, Runs.WaitAsync(Runs.Size(10, quick: 1), ct));
        var alone = await TakePartAsync(room.Phones[..1], load, presenter, ct);
        var together = await TakePartAsync(room.Phones, load, presenter, ct);

        var medians = $"{Figure.Format(together.MedianSeconds, "s")}, and {Figure.Format(alone.MedianSeconds, "s")} alone";
        var p99s = $"{Figure.Format(together.ShopP99Ms, "ms")}, and {Figure.Format(alone.ShopP99Ms, "ms")} with one phone";
        var deviation = 100 * Math.Abs((together.MedianSeconds / alone.MedianSeconds) - 1);
        return
        [
            Figure.AtMost($"refused requests of {Phones:N0} phones in the experiment", together.Refused, 0, note: $"of {together.Sent:N0}"),
            Figure.AtMost("difference between their median wait and one phone's", deviation, 10, "%", medians),
            Figure.AtMost("what they add to the p99 of the other shop", Math.Max(0, together.ShopP99Ms - alone.ShopP99Ms), 10, "ms", p99s),
        ];
    }

    private static HttpRequestMessage GetOtherShop(int number) => SteadyLoad.Get(Lab.Page(1));

    private static async Task<Phase> TakePartAsync(Phone[] phones, SteadyLoad load, HttpClient stage, CancellationToken ct)
    {
        var sending = Task.WhenAll(phones.Select((phone, number) => SendAsync(phone, number, phones.Length, ct)));
        var polling = SteadyLoad.ScheduleAsync(1, (_, _) => stage.GetByteArrayAsync(Room.StagePoll, ct), sending);
        var pages = await load.RunAsync(ShopRate, GetOtherShop, sending);
        await polling;
        if (!pages.All(page => page.IsSuccess))
        {
            throw new InvalidOperationException("The other cluster's shop failed during the experiment.");
        }

        var requests = (await sending).SelectMany(own => own).ToArray();
        var refused = requests.Count(request => request.Status != HttpStatusCode.OK);
        var median = requests.Select(request => request.Seconds).Median();
        return new(requests.Length, refused, median, 1000 * pages.Select(page => page.Seconds).Percentile(99));
    }

    /// <summary>Every phone learns of the slide from the same heartbeat, so the first requests all start within a second.</summary>
    private static async Task<List<(HttpStatusCode Status, double Seconds)>> SendAsync(
        Phone phone, int number, int count, CancellationToken ct)
    {
        List<(HttpStatusCode, double)> requests = [];
        await Runs.WaitAsync((double)number / count, ct);
        for (var round = 0; round <= Rounds; round++)
        {
            var started = Stopwatch.GetTimestamp();
            var status = await phone.TakePartAsync(ct);
            requests.Add((status, Stopwatch.GetElapsedTime(started).TotalSeconds));
            await Runs.WaitAsync(Pauses[(number + round) % Pauses.Length], ct);
        }
        return requests;
    }

    private sealed record Phase(int Sent, int Refused, double MedianSeconds, double ShopP99Ms);
}
