using System.Text;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>INFO.</summary>
internal sealed class InfoAnswer(Conversation client)
{
    /// <summary>INFO is the node's, but for what the node does not know: the replication between nodes and between sites.</summary>
    public void Answer(byte[][] args)
    {
        var sections = args[1..].Select(arg => Encoding.ASCII.GetString(arg).ToLowerInvariant()).ToArray();
        if (sections is ["applications"])
        {
            client.AppendVerbatim(client.Context.Applications.FormatInfoSection());
            return;
        }

        if (sections.Length == 1 && InfoSections.Of(sections[0], client.Context.Site) is { } own)
        {
            client.AppendVerbatim(own);
            return;
        }

        var all = sections.Length == 0 || sections is ["all"] or ["everything"] or ["default"];
        if (all)
        {
            client.Rewrite(InfoSections.OfTheNode);
        }
        else if (sections.Contains("bpstats"))
        {
            // About the buffers of the node's sockets: it has none, and would end the connection over it.
            client.Error("ERR Invalid section BPSTATS. Try INFO HELP");
            return;
        }

        var at = client.RunRewritten();
        var start = 0;
        if (RespReader.TryRead(client.Replies.Span[at..], ref start, out var value) && !value.IsError)
        {
            client.Replies.Truncate(at);
            var info = InfoSections.WithMemory(value.Text, client.Context.Site);
            client.AppendVerbatim(all ? InfoSections.Into(info, client.Context.Site) : info);
        }
    }
}
