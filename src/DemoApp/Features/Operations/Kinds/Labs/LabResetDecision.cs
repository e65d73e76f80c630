namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>What the draft of a lab's reset can decide. The operation stores these names, so they must not change.</summary>
internal static class LabResetDecision
{
    /// <summary>The reset has the last step. That of an earlier release lacks it, and resumes without.</summary>
    public const string RestoreLab = "lab";

    /// <summary>The usual steps cannot be planned yet, or would give a drill's cause away.</summary>
    public const string Unplanned = "lab/unplanned";

    public const string DeleteOtherKeys = "lab/other-keys";
    public const string DeleteLargestObjects = "lab/largest-objects";
}
