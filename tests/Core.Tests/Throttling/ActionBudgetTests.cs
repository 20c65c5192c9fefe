using Microkernel.Core.Machine;

namespace Microkernel.Core.Tests.Throttling;

public sealed class ActionBudgetTests
{
    [Theory]
    [InlineData(1, 0, 2)]
    [InlineData(2, 0, 4)]
    [InlineData(2, 0.5, 3)]
    [InlineData(2, 1, 2)]
    [InlineData(64, 0, 128)]
    [InlineData(64, 1, 16)]
    public void Of_ProcessorsAndPressure_FallsWithPressure(int processors, double pressure, int expected) =>
        Assert.Equal(expected, ActionBudget.Of(processors, pressure));

    [Fact]
    public void Of_Declared_IsWhatWasDeclared() => Assert.Equal(7, ActionBudget.Of(2, 1, declared: 7));
}
