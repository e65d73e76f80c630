namespace DemoApp.Lab.Controllers.Meshes;

/// <summary>Routes the clients of a service to pods in other clusters, beyond the local EndpointSlices.</summary>
internal interface IServiceMesh
{
    /// <summary>Raised when the result of <see cref="ExtendRoutes"/> may have changed.</summary>
    event Action? Changed;

    Task RunAsync(CancellationToken cancellationToken);

    /// <param name="own">The routes without the mesh.</param>
    /// <returns>The routes with the mesh.</returns>
    IEnumerable<ServiceRoute> ExtendRoutes(IReadOnlyList<ServiceRoute> own);
}
