using Microkernel.Api.Problems;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class ProblemKindTests
{
    [Fact]
    public void EveryKind_IsAmongThoseThatTheMetricsCount() => Assert.Empty(
        typeof(ProblemKind).GetFields().Select(field => field.GetValue(null)).OfType<ProblemKind>()
            .Except(ProblemKind.All));
}
