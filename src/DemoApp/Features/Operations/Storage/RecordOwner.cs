namespace DemoApp.Features.Operations.Storage;

/// <summary>Says who has created the record of an operation, once it is known to exist.</summary>
internal enum RecordOwner
{
    ThisReplica,
    OtherReplica,

    /// <summary>The record could not be read.</summary>
    Unknown,
}
