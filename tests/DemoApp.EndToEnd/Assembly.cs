using Xunit.Sdk;
using Xunit.v3;

[assembly: CiTier]

// The labs share this process. With three tests on two cores, its garbage collections take up to a second. A probe that waits so
// long reports an outage.
[assembly: Parallelization(Mode = ParallelMode.Collections, MaxThreads = 2)]
