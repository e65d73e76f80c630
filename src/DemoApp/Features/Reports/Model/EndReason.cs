namespace DemoApp.Features.Reports.Model;

internal enum EndReason
{
    /// <summary>Everything served again.</summary>
    Healthy,

    /// <summary>Everything served again after a reset.</summary>
    Reset,

    /// <summary>Everything served again, and then the next failure began.</summary>
    NextBreak,

    /// <summary>The run reached two hours.</summary>
    TooLong,

    /// <summary>DemoApp was stopped.</summary>
    Stopped,

    /// <summary>A run is saved with this reason while it goes on, which stays true if the program is killed.</summary>
    Interrupted,
}
