// A lab is a whole cluster: two at a time would measure each other.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: Microkernel.EndToEnd.Tests.EndChecks]
