using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.State;

public class BatchingTests
{
    [Fact]
    public void Of_LargeOnes_AreDividedByBytes_AndWhatIsTooLargeGoesAlone()
    {
        int[] sizes = [200_000, 200_000, 200_000, 2_000_000, 10, 10];

        var portions = Batching.Of(sizes, 100, size => new StringValue { Value = new string('x', size) });

        Assert.Equal([[200_000, 200_000], [200_000], [2_000_000], [10, 10]], portions);
    }

    [Fact]
    public void Of_Many_AreDividedByNumber() => Assert.Equal(
        [[1, 2], [3, 4], [5]], Batching.Of([1, 2, 3, 4, 5], 2, one => new Int32Value { Value = one }));
}
