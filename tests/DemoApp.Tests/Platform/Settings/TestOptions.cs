using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace DemoApp.Tests.Platform.Settings;

internal static class TestOptions
{
    /// <summary>Creates options as the program does: through the method that registers them.</summary>
    public static T Create<T>(Action<IServiceCollection, IConfiguration> register, params (string Key, string? Value)[] settings)
        where T : class
    {
        var services = new ServiceCollection();
        register(services, new ConfigurationBuilder().AddInMemoryCollection(settings.ToDictionary()).Build());
        using var provider = services.BuildServiceProvider();
        return provider.GetRequiredService<IOptions<T>>().Value;
    }
}
