using Microkernel.Model;

namespace Microkernel.Cli.Tests.StatusView;

public sealed class NameOrderTests
{
    [Fact]
    public void Names_WithNumbers_AreSortedByTheirValues()
    {
        string[] sorted =
            ["n", "n-1", "n01", "n1", "n1a", "n2", "n10", "n10.a2", "n10.a10", "n99999999999999999999", "na"];

        Assert.Equal(sorted, Enumerable.Reverse(sorted).Order(NameOrder.Instance));
    }
}
