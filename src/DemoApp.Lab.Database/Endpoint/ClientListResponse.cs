using System.Globalization;
using System.Text;
using DemoApp.Lab.Database.Commands;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// Rewrites Garnet's reply to CLIENT LIST and CLIENT INFO: adds the command count, hides internal sessions, and gives every client a name
/// field. Garnet omits an empty name, which crashes RQ's workers.
/// </summary>
internal static class ClientListResponse
{
    private const string InternalAddress = "127.0.0.1:0";
    private const string AddressField = " addr=";
    private const string NameField = " name=";
    private const string AgeField = " age=";

    public static bool Matches(byte[][] args) => args.Length > 1 && args[1].IsAny("LIST", "INFO");

    public static void Write(Conversation client)
    {
        var (at, start) = (client.RunRewritten(), 0);
        if (RespReader.TryRead(client.Replies.Span[at..], ref start, out var value) && !value.IsError)
        {
            client.Replies.Truncate(at);
            client.AppendVerbatim(Rewrite(
                value.Text, address => client.Context.Clients.TryGetValue(address, out var other) ? other.Commands : null));
        }
    }

    /// <param name="getCommandCount">Returns Redis 8's <c>tot-cmds</c> for a client address, or null if it is unknown.</param>
    public static string Rewrite(string list, Func<string, long?> getCommandCount)
    {
        var text = new StringBuilder();
        foreach (var line in list.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var start = line.IndexOf(AddressField, StringComparison.Ordinal) + AddressField.Length;
            var address = line[start..].Split(' ')[0];
            if (address != InternalAddress)
            {
                text.Append(line.Contains(NameField, StringComparison.Ordinal)
                    ? line
                    : line.Replace(AgeField, NameField + AgeField, StringComparison.Ordinal));
                if (getCommandCount(address) is { } count)
                {
                    text.Append(CultureInfo.InvariantCulture, $" tot-cmds={count}");
                }

                text.Append('\n');
            }
        }

        return text.ToString();
    }

    /// <summary>Appends a verbatim string in RESP3, and a bulk string in RESP2.</summary>
    public static void AppendVerbatim(this Conversation client, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        client.Replies.Append(Encoding.ASCII.GetBytes(client.Protocol == 3 ? $"={bytes.Length + 4}\r\ntxt:" : $"${bytes.Length}\r\n"));
        client.Replies.Append(bytes);
        client.Replies.Append("\r\n"u8);
    }
}
