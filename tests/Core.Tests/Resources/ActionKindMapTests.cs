using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Core.Tests.Resources;

public sealed class ActionKindMapTests
{
    [Fact]
    public void EveryOrder_HasItsForms() =>
        Assert.All(Enum.GetValues<Order>()
            .Except([Order.Unspecified]), kind => Assert.Equal(kind, ActionKindMap.Of(kind).Dispatched));

    [Fact]
    public void PlannedAction_BecomesTheOrderOfItsName() => Assert.All(
        Enum.GetValues<ActionKind>().Except([ActionKind.Fence]),
        kind => Assert.Equal($"{kind}", $"{ActionKindMap.Of(kind).Dispatched}"));
}
