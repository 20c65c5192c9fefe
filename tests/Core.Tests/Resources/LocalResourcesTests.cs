using Microkernel.Core.Tests.State;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class LocalResourcesTests
{
    /// <summary>A node without a quorum stops what may be active, and its watchdog resets it for that.</summary>
    [Theory]
    [InlineData("boot", true)]
    [InlineData("", true)]
    [InlineData("the boot before", false)]
    public async Task Resource_StartedByAnEarlierCore_MayBeActiveUnlessTheHostHasBootedSince(
        string bootId, bool mayBeActive)
    {
        await using var state = await TestState.StartAsync();

        await state.WriteAsync(Tables.Resources.Put(
            new("a", "db"), new ResourceRecord { State = RecordedState.Started, BootId = bootId }));

        Assert.Equal(mayBeActive, state.Local.MaybeActive().Any());
    }
}
