using Microkernel.Kernel.Drivers;

namespace Microkernel.Core.Tests.Drivers;

public sealed class IdleGateTests
{
    private static readonly TimeSpan Unused = TimeSpan.FromSeconds(30);

    private readonly ManualTime _time = new();

    [Fact]
    public async Task Gate_ThatWasUsed_ClosesOnlyAfterTheWholeTimeAgain()
    {
        var gate = new IdleGate(_time);
        _time.Advance(Unused);
        await gate.UseAsync();
        _time.Advance(Unused / 2);
        Assert.False(gate.TryClose(Unused));

        _time.Advance(Unused / 2);
        Assert.True(gate.TryClose(Unused));
    }

    [Fact]
    public void Use_OfAClosedGate_AsksForTheDriverAndWaitsUntilItOpens()
    {
        var gate = new IdleGate(_time);
        Assert.True(gate.TryClose(TimeSpan.Zero));
        Assert.False(gate.Wanted.IsCompleted);

        var use = gate.UseAsync();
        Assert.Equal((true, false), (gate.Wanted.IsCompleted, use.IsCompleted));

        gate.Open();
        Assert.True(use.IsCompleted);
    }
}
