namespace DemoApp.Features.Operations.Model;

/// <summary>A kind whose operations another operation can take back.</summary>
internal interface IUndoable
{
    /// <exception cref="OperationRefusedException">Nothing takes this one back.</exception>
    OperationRequest Undo(Operation operation, OperationOrigin origin, ObservedState world);
}

/// <summary>A kind whose failure can end by itself, when its <see cref="TimeLimit"/> has passed.</summary>
internal interface ITimeLimited
{
    /// <summary>Returns the requests that the limit still has to start; none once the failure is over.</summary>
    IEnumerable<OperationRequest> Remedies(Operation operation, ObservedState world);
}

/// <summary>Describes a kind as the cause of an outage, for the console, findings and reports.</summary>
internal interface IOutageCause
{
    /// <summary>Names the kind as the cause of an outage in a finding.</summary>
    string Cause { get; }

    /// <summary>Has one entry for each failure that the kind can cause.</summary>
    IEnumerable<Explanation> Explanations { get; }

    /// <summary>Whether this operation may take a database down, so that a report and a comparison of routes begin.</summary>
    bool Disrupts(Operation operation);
}
