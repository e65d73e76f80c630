using System.Text;
using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Requests;

/// <summary>Reads what a response says about why the request did not get to the application's work.</summary>
internal static class ResponseDetails
{
    private const int MaxBytes = 4096, MaxLength = 200;

    public static async Task<RequestSample> AddAsync(RequestSample sample, HttpResponseMessage response, CancellationToken ct)
    {
        var isRedirect = sample.Status is >= 300 and < 400;
        if (isRedirect && Uri.TryCreate(response.RequestMessage?.RequestUri, response.Headers.Location, out var target))
        {
            var location = target.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.UriEscaped);
            return sample with { Location = location };
        }
        if (sample.Succeeded || response.Content.Headers.ContentType?.MediaType is "text/html")
        {
            return sample;
        }
        var body = await response.Content.ReadAsByteArrayAsync(ct);
        var firstLine = Encoding.UTF8.GetString(body, 0, Math.Min(body.Length, MaxBytes)).Trim().Split('\n')[0];
        var text = Passwords.HideByForm(OutputTail.ToPlainText(firstLine));
        if (text.Length > MaxLength)
        {
            text = $"{text[..MaxLength]}…";
        }
        return text == "" ? sample : sample with { ErrorText = text };
    }
}
