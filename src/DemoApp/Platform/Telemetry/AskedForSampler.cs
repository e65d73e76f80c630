using System.Diagnostics;
using OpenTelemetry.Trace;

namespace DemoApp.Platform.Telemetry;

/// <summary>
/// Keeps every trace that somebody's request or operation began. The watches and probers ask the clusters every second by themselves:
/// a call without anybody behind it is no trace.
/// </summary>
internal sealed class AskedForSampler : Sampler
{
    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) => new(
        samplingParameters.Kind == ActivityKind.Client ? SamplingDecision.Drop : SamplingDecision.RecordAndSample);
}
