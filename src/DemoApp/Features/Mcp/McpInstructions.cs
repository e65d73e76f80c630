using DemoApp.Auth;
using DemoApp.Features.Live;
using DemoApp.Features.Reports;

namespace DemoApp.Features.Mcp;

/// <summary>The server instructions that an assistant receives when it connects. They are its only introduction to DemoApp.</summary>
internal static class McpInstructions
{
    private const string Overview = """
        DemoApp shows what happens to a web shop when its Redis database fails. The shop runs once in each of several Kubernetes clusters. Each
        cluster has a Redis Enterprise cluster of several pods, and in it the database testdb. What is written to one testdb appears in the others.

        The shop page of a cluster normally uses the cluster's own testdb. If testdb refuses connections, the page answers 500; if it accepts them
        and stays silent, 504. A page can also use testdb-federated, a service with the databases of all clusters behind it.

        Begin with get_clusters. get_timeline says what happened and when, get_report sums up the current or last outage.
        """;

    private const string Lab = "The clusters are simulated: an outage harms nothing outside of this demo.";
    private const string Real = "The clusters are real: a break is a real outage. Ask the user before you start an operation.";

    private const string ForPresenters = """
        You are the presenter and can change clusters. plan_operation says what an operation would do; start_operation does it and returns at once;
        get_operation waits for its end. A whole outage is: break a cluster, wait until that operation has succeeded, then repair the cluster.
        reset heals everything from any state.
        """;

    private const string ForReaders = "You can read everything and change nothing. The tools that change clusters need the presenter's passcode.";

    private const string ForHiddenStory = """
        Somebody may have caused an outage. What was done is hidden from you: find the cause by what you can observe with get_clusters, get_timeline,
        get_report and get_applications. Then hand it in with submit_finding.
        """;

    public static string For(HttpContext http)
    {
        var services = http.RequestServices;
        var role = http.User.IsPresenter() ? ForPresenters
            : services.GetRequiredService<HiddenStory>().IsOn ? ForHiddenStory : ForReaders;
        return string.Join("\n\n", [Overview, services.GetRequiredService<ReportOptions>().Mode == "lab" ? Lab : Real, role]);
    }
}
