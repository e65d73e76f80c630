namespace DemoApp.Tester.Clients;

/// <summary>Names the setting that corrects each way of failing, for the console and its report.</summary>
internal static class ClientAdvice
{
    /// <summary>A library's own settings are left out, because their timeouts would cut off such a read.</summary>
    public const string ForBlockingReads =
        "It uses blocking reads, so their connection needs a timeout above their own. Give only its other connections a short one.";

    public const string ForLateRead = "After a connection error, send the read again within a second.";

    public static string ForLongWait(ClientLibrary library) => Use(library, library.Timeout);

    public static string ForLateReturn(ClientLibrary library) => Use(library, library.Reconnect);

    private static string Use(ClientLibrary library, string setting) => $"In {library.Name}, use {setting}.";
}
