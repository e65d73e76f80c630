using System.Text.Json;
using DemoApp.Kubernetes.Resources;

namespace DemoApp.Kubernetes.Watches;

/// <summary>The open response to a watch request, which has one event on each line.</summary>
internal sealed class WatchStream(Stream body) : IDisposable
{
    private readonly StreamReader lines = new(body);

    /// <summary>Whether the connection was cut or the server sent an error, such as 410 Gone. Both need a new list.</summary>
    public bool IsBroken { get; private set; }

    /// <returns>Null at the end of the stream.</returns>
    public async Task<WatchEvent?> ReadAsync(CancellationToken ct)
    {
        try
        {
            if (await lines.ReadLineAsync(ct) is not { } line)
            {
                return null;
            }

            var change = JsonSerializer.Deserialize<WatchEvent>(line, JsonSerializerOptions.Web);
            IsBroken = change is null or { Type: "ERROR" };
            return IsBroken ? null : change;
        }
        catch (Exception e) when (e is IOException or JsonException)
        {
            ct.ThrowIfCancellationRequested();
            IsBroken = true;
            return null;
        }
    }

    public void Dispose() => lines.Dispose();
}

/// <param name="Type">ADDED, MODIFIED, DELETED, BOOKMARK or ERROR.</param>
internal sealed record WatchEvent(string Type, TableResponse Object);
