namespace DemoApp.Features.Room.Experiments;

/// <summary>Where the phones' connections lead. A part that is null is not drawn.</summary>
/// <param name="Service">The Service that all of them connect to.</param>
/// <param name="Stuck">The phones whose own connection gave no reply.</param>
/// <param name="Served">The phones whose own connection gave one.</param>
/// <param name="Silent">Where the stuck phones' line ends. Null unless the probes have seen one silent and one serving database.</param>
/// <param name="Serving">Where the other line ends. It is null whenever silent is, and both lines then end at the Service.</param>
internal sealed record ConnectionsView(string Service, PhoneGroup? Stuck, PhoneGroup? Served, DatabaseEnd? Silent, DatabaseEnd? Serving);

/// <param name="Count">How many phones, or test clients, it has.</param>
/// <param name="Dots">An outcome for each of them. In a large room, one stands for several.</param>
/// <param name="Text">Their label, such as "31 phones: no reply in 1 s".</param>
internal sealed record PhoneGroup(int Count, ImmutableArray<ExperimentOutcome> Dots, string Text);

/// <param name="Cluster">The database's cluster.</param>
/// <param name="Text">What has arrived there, such as "33 replies".</param>
internal sealed record DatabaseEnd(string Cluster, string Text);
