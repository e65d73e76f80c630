using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>What the workshop's handout changes in a cluster, and no watch covers.</summary>
/// <param name="Label">The label's value on the database's Service. Null if it lacks the label, or does not exist.</param>
/// <param name="HasJob">Whether the Job of the ten clients exists.</param>
internal sealed record HandoutObjects(string? Label, bool HasJob)
{
    public const string LabelName = "federation", JobName = "clients";
}

/// <summary>Only a team's lab uses it, so DemoApp's role on real clusters needs no permission for it.</summary>
internal sealed class HandoutReader(ApiCalls calls)
{
    /// <exception cref="ApiAnswerException">The API server refused, or did not answer.</exception>
    public Task<HandoutObjects> ReadAsync(CancellationToken ct) => calls.ExecuteAsync(
        "to read the handout's objects",
        async token =>
        {
            var (client, config) = (calls.Client, calls.Config);
            var service = await client.CoreV1.ReadNamespacedServiceAsync(config.Service, config.Namespace, cancellationToken: token)
                .NullIfNotFoundAsync();

            // The Job is usually absent, and reading it by its name would throw each time.
            var jobs = await client.BatchV1.ListNamespacedJobAsync(
                config.Namespace, fieldSelector: $"metadata.name={HandoutObjects.JobName}", cancellationToken: token);
            return new HandoutObjects(service?.GetLabel(HandoutObjects.LabelName), HasJob: jobs.Items.Count > 0);
        },
        ct);
}
