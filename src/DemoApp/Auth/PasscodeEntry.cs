using DemoApp.Platform.Edge;

namespace DemoApp.Auth;

/// <summary>Decides where a browser may be asked for the passcode. Over plain HTTP, anybody on the way could read it.</summary>
internal sealed class PasscodeEntry(PresenterOptions options, LocalHostNames names)
{
    /// <remarks>
    /// The Host decides, and not the client's address: behind <c>docker run -p</c>, a browser on the same machine has the address of
    /// Docker's gateway. A client that lies about the Host exposes only its own secrets.
    /// </remarks>
    public bool IsAllowed(HttpRequest request) => request.IsHttps || names.IsLocal(request) || options.AllowHttp;
}
