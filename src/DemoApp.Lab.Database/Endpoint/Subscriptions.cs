using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Tracks the channels and patterns to which a client is subscribed.</summary>
internal sealed class Subscriptions
{
    private readonly HashSet<byte[]> channels = new(ByteKeys.Instance);
    private readonly HashSet<byte[]> patterns = new(ByteKeys.Instance);

    public bool Any => channels.Count + patterns.Count > 0;

    /// <param name="name">The command name in upper case.</param>
    /// <param name="args">The whole command, its name first.</param>
    public void Update(string name, byte[][] args)
    {
        var all = name[0] == 'P' ? patterns : channels;
        if (name is "SUBSCRIBE" or "PSUBSCRIBE")
        {
            all.UnionWith(args[1..]);
        }
        else if (name is "UNSUBSCRIBE" or "PUNSUBSCRIBE" && args.Length > 1)
        {
            all.ExceptWith(args[1..]);
        }
        else if (name is "UNSUBSCRIBE" or "PUNSUBSCRIBE")
        {
            all.Clear();
        }
    }
}
