namespace DemoApp.Features.Operations.Model;

/// <summary>A request that names one cluster, so that a failure in several clusters needs one for each.</summary>
internal interface IClusterRequest
{
    string? Cluster { get; }
}
