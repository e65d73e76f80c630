namespace DemoApp.EndToEnd.Running;

/// <summary>Bodies of the operations that many tests start.</summary>
internal static class Requests
{
    public const string Break = """{"kind":"break","clusters":["demo-clustera"]}""";
    public const string Repair = """{"kind":"repair","cluster":"demo-clustera"}""";
    public const string Federate = """{"kind":"federate"}""";
    public const string Reset = """{"kind":"reset"}""";
}
