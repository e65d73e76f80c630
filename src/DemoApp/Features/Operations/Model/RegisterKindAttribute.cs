namespace DemoApp.Features.Operations.Model;

/// <summary>
/// Registers a kind, so that the engine needs no list of them. It is an attribute and not a service, because the JSON
/// converter of <see cref="OperationKind"/> needs the kinds too.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class RegisterKindAttribute<T>() : RegisterKindAttribute(new T()) where T : OperationKind, new();

internal abstract class RegisterKindAttribute(OperationKind kind) : Attribute
{
    public OperationKind Kind => kind;

    /// <summary>The kind's place in messages and in the OpenAPI document.</summary>
    public int Order { get; init; }
}
