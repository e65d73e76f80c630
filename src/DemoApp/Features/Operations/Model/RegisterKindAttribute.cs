namespace DemoApp.Features.Operations.Model;

/// <summary>
/// Registers a kind of another feature, which this one must not reference. It is an attribute and not a service, because the JSON
/// converter of <see cref="OperationKind"/> needs the kinds too.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class RegisterKindAttribute<T>() : RegisterKindAttribute(new T()) where T : OperationKind, new();

internal abstract class RegisterKindAttribute(OperationKind kind) : Attribute
{
    public OperationKind Kind => kind;
}
