using System.Text.RegularExpressions;

namespace DemoApp.Tester.Wire;

/// <summary>An error that the client gets in place of the server's reply.</summary>
/// <param name="OnlyIfScriptWrites">Whether the server runs the script read-only, so that its reply tells if the error applies.</param>
internal sealed partial record InjectedError(string Text, bool OnlyIfScriptWrites = false)
{
    public bool Replaces(RespValue reply) => !OnlyIfScriptWrites || ScriptWasStopped().IsMatch(reply.Error ?? "");

    /// <summary>The last two come from a server that lacks or forbids the read-only forms, such as Redis 6.</summary>
    [GeneratedRegex("not allowed from read-only scripts|script with write flag|^ERR unknown command|^NOPERM")]
    private static partial Regex ScriptWasStopped();
}
