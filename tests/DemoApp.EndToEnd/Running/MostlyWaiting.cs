using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>These long tests run one after another, because several of them at a time would leave the CPU idle.</summary>
[StartsEarly(Minutes = 5)]
[CollectionDefinition]
public sealed class MostlyWaiting;
