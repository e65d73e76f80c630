using Xunit.Sdk;
using Xunit.v3;

[assembly: FullTier]

// Three tests at a time keep two cores busy, because each one spends part of its time waiting for the lab.
[assembly: Parallelization(Mode = ParallelMode.Collections, MaxThreads = 3)]
