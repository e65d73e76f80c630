namespace DemoApp.Tester.Proxy;

/// <summary>What the database looks like from the application.</summary>
internal enum ProxyMode
{
    Serving,

    /// <summary>Open connections are reset, and the port is closed.</summary>
    Refusing,

    /// <summary>New connections are accepted and never answered. They are closed when the mode ends.</summary>
    Silent,

    /// <summary>Commands get the error LOADING.</summary>
    Loading,

    /// <summary>Each reply takes 100 ms longer.</summary>
    Slow,

    /// <summary>The connections that are open when the mode begins never answer and never close.</summary>
    DeadConnections,

    /// <summary>The connections that are open when the mode begins reach a replica.</summary>
    ReadOnly,

    /// <summary>Open and new connections reach a replica, because the address still leads to the former primary.</summary>
    Demoted,

    /// <summary>Commands that need memory get the error OOM.</summary>
    OutOfMemory,

    /// <summary>Open and new connections are never answered, as by a process that is stopped. They are closed when the mode ends.</summary>
    Hung,
}
