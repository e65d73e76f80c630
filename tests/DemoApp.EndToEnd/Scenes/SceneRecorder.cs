using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>Records a scene: it opens each of the scene's screens, and keeps the program's response to each call that they make.</summary>
/// <param name="pending">The scenes that are still to be recorded. The recorder removes each when it records it.</param>
internal sealed class SceneRecorder(Browsers browsers, DemoProgram program, HashSet<string> pending)
{
    private readonly ScenePlayer player = new(browsers, program);

    /// <param name="firstCall">A presenter's call whose response may have changed by the time that a page has opened.</param>
    public async Task RecordAsync(string name, string? firstCall = null)
    {
        if (!pending.Remove(name))
        {
            return;
        }

        var (scene, screens) = (new Scene(), Screens.All.Where(screen => screen.Scene == name).ToArray());
        if (firstCall is not null)
        {
            scene.Responses[Viewer.Presenter][firstCall] = await AskAsync(Viewer.Presenter, Call.Parse(firstCall));
        }
        // The snapshots come before the pages, because some states last only seconds. tests/js reads the presenter's in every scene.
        foreach (var viewer in screens.Select(screen => screen.Page.Viewer).Prepend(Viewer.Presenter).Distinct())
        {
            scene.Responses[viewer][Call.Feed] = await AskAsync(viewer, Call.Parse(Call.Feed));
        }
        foreach (var screen in screens)
        {
            await using var page = await player.OpenAsync(screen, scene, call => AskAsync(screen.Page.Viewer, call));
        }
        scene.Save(SceneSelection.Folder, name);
    }

    private async Task<CallResponse> AskAsync(Viewer viewer, Call call)
    {
        using var request = new HttpRequestMessage(new(call.Method), call.Url);
        request.Content = call.Body is null ? null : new StringContent(call.Body, Encoding.UTF8, "application/json");
        request.Headers.Authorization = viewer == Viewer.Presenter ? new("Bearer", DemoProgram.Passcode) : null;
        using var response = await program.Http.SendAsync(request);
        return new((int)response.StatusCode, await response.Content.ReadFromJsonAsync<JsonNode>());
    }
}
