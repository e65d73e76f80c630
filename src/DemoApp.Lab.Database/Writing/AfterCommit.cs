namespace DemoApp.Lab.Database.Writing;

/// <summary>Runs actions in order, and holds them back until the running batch is on disk. It is thread-safe.</summary>
internal sealed class AfterCommit
{
    private readonly Lock gate = new();
    private readonly List<Action> held = [];
    private bool isBatchRunning;

    /// <param name="action">Runs under a lock, so it must not block.</param>
    public void Run(Action action)
    {
        lock (gate)
        {
            if (isBatchRunning)
            {
                held.Add(action);
            }
            else
            {
                action();
            }
        }
    }

    public void BeginBatch()
    {
        lock (gate)
        {
            isBatchRunning = true;
        }
    }

    public void EndBatch()
    {
        lock (gate)
        {
            held.ForEach(action => action());
            held.Clear();
            isBatchRunning = false;
        }
    }
}
