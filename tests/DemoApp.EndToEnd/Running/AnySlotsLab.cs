namespace DemoApp.EndToEnd.Running;

/// <summary>A lab for other people's programs that combine keys of several hash slots.</summary>
public sealed class AnySlotsLab : SharedLab
{
    protected override string[] Settings => ["--Lab:TestdbSlots=any"];
}
