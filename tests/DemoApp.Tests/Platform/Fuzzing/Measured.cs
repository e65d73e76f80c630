using Xunit;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>For tests that measure the memory of their process: what others hold at that moment would count as theirs.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class Measured;
