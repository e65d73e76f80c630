using System.Net;
using System.Text;
using System.Text.Json;
using DemoApp.Platform;
using DemoApp.Platform.Edge;

namespace DemoApp.Features.Board;

/// <summary>Calls one lab's public API. Each method throws <see cref="LabException"/> if its call fails.</summary>
/// <param name="team">The team whose lab is meant. Only a lab that answers with this name is reset or deleted.</param>
/// <param name="root">Ends with a slash.</param>
/// <param name="passcode">Empty if there is none.</param>
internal sealed class LabClient(string team, Uri root, string passcode, TimeProvider time) : IDisposable
{
    private const int WaitSeconds = 20;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(WaitSeconds + 10);

    // A redirect could lead the passcode to any other server.
    private readonly HttpClient http = new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseCookies = false,
        RequestHeaderEncodingSelector = (_, _) => Encoding.UTF8,
    })
    {
        BaseAddress = root,
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = 1 << 20,
    };

    public Uri Root => root;

    /// <summary>Whether there is a passcode, and a way to the lab on which nobody can read it.</summary>
    public bool CanSignIn => passcode != "" && (root.Scheme == Uri.UriSchemeHttps || root.IsLoopback);

    public async Task<LabProgress> ReadProgressAsync(TimeSpan timeout, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "api/v1/progress");
        return Parse<LabProgress>(await SendAsync(request, timeout, ct));
    }

    public async Task<LabReport> ReadReportAsync(string id, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"api/v1/reports/{Uri.EscapeDataString(id)}");
        return Parse<LabReport>(await SendAsync(request, CallTimeout, ct));
    }

    public async Task<bool> IsPasscodeAcceptedAsync(TimeSpan timeout, CancellationToken ct)
    {
        using var request = Authorize(HttpMethod.Get, "api/v1/me");
        return Parse<Caller>(await SendAsync(request, timeout, ct)).Presenter;
    }

    /// <summary>Like <see cref="AwaitOperationAsync"/>, it returns when the operation has ended, or before a proxy would give up.</summary>
    public async Task<LabOperation> StartResetAsync(CancellationToken ct)
    {
        using var request = Authorize(HttpMethod.Post, "api/v1/operations");
        request.Content = new StringContent("""{"kind":"reset"}""", Encoding.UTF8, "application/json");
        await CheckTeamAsync(ct);
        return await WaitForAsync(request, ct);
    }

    public async Task<LabOperation> AwaitOperationAsync(string id, CancellationToken ct)
    {
        using var request = Authorize(HttpMethod.Get, $"api/v1/operations/{Uri.EscapeDataString(id)}");
        return await WaitForAsync(request, ct);
    }

    public async Task RequestNewLabAsync(CancellationToken ct)
    {
        using var request = Authorize(HttpMethod.Delete, "api/v1/lab");
        await CheckTeamAsync(ct);
        await SendAsync(request, CallTimeout, ct);
    }

    /// <summary>Fails while the lab stops or starts.</summary>
    public async Task CheckReadyAsync(CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "readyz");
        await SendAsync(request, CallTimeout, ct);
    }

    public void Dispose() => http.Dispose();

    private static T Parse<T>(string json)
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, LabJson.Options) ?? throw OtherVersion();
        }
        catch (JsonException)
        {
            throw OtherVersion();
        }
    }

    private static LabException OtherVersion() =>
        new(LabProblem.OtherVersion, $"The board cannot read its answer. Run DemoApp {VersionInfo.Own.Version} there.");

    private static LabException Describe(HttpResponseMessage response, string body)
    {
        var status = (int)response.StatusCode;
        if (status is >= 300 and < 400)
        {
            return new(LabProblem.Redirects, "Its address redirects. Write the final address into teams.json.");
        }
        if (!response.Headers.Contains(SecurityHeaders.Marker))
        {
            return new(LabProblem.Down, $"Another server, such as a proxy, answers with {status}.");
        }
        return response.StatusCode switch
        {
            HttpStatusCode.Unauthorized => LabException.WrongPasscode(),
            HttpStatusCode.NotFound =>
                new(LabProblem.OtherVersion, $"It is no team's lab. Start DemoApp {VersionInfo.Own.Version} there, with --team NAME."),
            _ => new(LabProblem.Refuses, DescribeRefusal(body) ?? $"The lab answers with {status}."),
        };
    }

    private static string Describe(HttpRequestException error) => error.HttpRequestError switch
    {
        HttpRequestError.NameResolutionError => "Its host name is unknown.",
        HttpRequestError.SecureConnectionError => "TLS failed. Check its certificate.",
        HttpRequestError.ConnectionError => "Nothing accepts the connection.",
        _ => "The connection ended without a whole answer.",
    };

    private static string? DescribeRefusal(string body)
    {
        try
        {
            return JsonSerializer.Deserialize<Problem>(body, LabJson.Options) switch
            {
                // The detail advises a field that the board does not send: a person confirms what a reset deletes.
                { Confirm: not null, Title: var title } => $"{title}: the reset would delete data of the team. "
                    + "Confirm that with Start over in the team's console, or choose Forget everything here.",
                var problem => problem?.Detail,
            };
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>This is the only place that puts the passcode into a request.</summary>
    private HttpRequestMessage Authorize(HttpMethod method, string path)
    {
        if (!CanSignIn)
        {
            throw new LabException(
                LabProblem.Refuses, "The board needs its passcode in teams.json, and sends that only over HTTPS or to this machine.");
        }

        var request = new HttpRequestMessage(method, path);
        request.Headers.TryAddWithoutValidation("Authorization", $"Bearer {passcode}");
        return request;
    }

    /// <summary>The last poll is no proof, because another lab may have taken the address since.</summary>
    private async Task CheckTeamAsync(CancellationToken ct)
    {
        var progress = await ReadProgressAsync(CallTimeout, ct);
        if (!progress.BelongsTo(team))
        {
            throw LabException.OtherTeam(progress.Team);
        }
    }

    private async Task<LabOperation> WaitForAsync(HttpRequestMessage request, CancellationToken ct)
    {
        request.Headers.Add("Prefer", $"wait={WaitSeconds}");
        return Parse<LabOperation>(await SendAsync(request, CallTimeout, ct));
    }

    private async Task<string> SendAsync(HttpRequestMessage request, TimeSpan timeout, CancellationToken ct)
    {
        using var limit = new LinkedTimeout(timeout, time, ct);
        try
        {
            using var response = await http.SendAsync(request, limit.Token);
            var body = Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(limit.Token));
            return response.IsSuccessStatusCode ? body : throw Describe(response, body);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            throw new LabException(LabProblem.Silent, "The lab is silent.");
        }
        catch (HttpRequestException e)
        {
            throw new LabException(LabProblem.Down, Describe(e));
        }
    }

    private sealed record Caller(bool Presenter);

    private sealed record Problem(string Detail, string Title = "", string? Confirm = null);
}
