using DemoApp.Auth;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;

namespace DemoApp.Features.LabAdmin.NewLab;

/// <summary>All that a new lab keeps of the last one's memory: what signs people in, and the addresses at which they connect.</summary>
/// <param name="Presenter">Has the passcode, which may be a generated one.</param>
/// <param name="Keys">Has the sign-in link, or knows that it was used.</param>
/// <param name="Settings">Arguments that name the web server's ports, if the system has chosen them.</param>
internal sealed record KeptAccess(PresenterOptions Presenter, PresenterKeys Keys, LabAddresses Lab, string[] Settings)
{
    public static KeptAccess From(IServiceProvider services)
    {
        var configured = ListenAddresses.Read(services.GetRequiredService<IConfiguration>());
        var bound = services.GetRequiredService<IServer>().Features.GetRequiredFeature<IServerAddressesFeature>().Addresses;
        var hasFreePort = configured.Any(address => address is { Setting: "Urls", Uri.Port: 0 });
        return new(
            services.GetRequiredService<PresenterOptions>(), services.GetRequiredService<PresenterKeys>(),
            services.GetRequiredService<LabAddresses>(), hasFreePort ? [$"--Urls={string.Join(';', bound)}"] : []);
    }
}
