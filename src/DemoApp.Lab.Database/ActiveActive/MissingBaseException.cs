namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>Thrown when a patch refers to a string that this replica does not have.</summary>
internal sealed class MissingBaseException() : IOException("A change refers to a string that is not here.");
