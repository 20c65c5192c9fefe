using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>The real fence_scsi(8) on persistent reservations of the kernel's own target.</summary>
public sealed class ScsiTests
{
    private const string Agent = "fence:fence_scsi";

    [Fact]
    public async Task Off_ByTheOtherNode_TakesTheRightToWriteAndOnGivesItBack()
    {
        var disk = await SharedDisk.CreateAsync();
        await using var first = await FencingDriver.StartOnAsync("n1", "/usr/sbin");
        await using var second = await FencingDriver.StartOnAsync("n2", "/usr/sbin");
        var never = await ActAsync(first, FenceAction.Off, "n2", disk.First);
        Assert.Equal((FenceVerdict.NotVerified, true), (never.Verdict, never.WasUnregistered));
        Assert.True(await SharedDisk.TryWriteAsync(disk.Second));

        await ActAsync(second, FenceAction.On, "n2", disk.Second);
        await ActAsync(first, FenceAction.On, "n1", disk.First);
        Assert.True(await SharedDisk.TryWriteAsync(disk.Second));

        var off = await ActAsync(first, FenceAction.Off, "n2", disk.First);

        Assert.Equal(FenceVerdict.VerifiedOff, off.Verdict);
        Assert.False(await SharedDisk.TryWriteAsync(disk.Second));
        Assert.True(await SharedDisk.TryWriteAsync(disk.First));

        await ActAsync(second, FenceAction.On, "n2", disk.Second);
        Assert.True(await SharedDisk.TryWriteAsync(disk.Second));
    }

    /// <summary>Both nodes are this machine, so the agent's note of the own key is the last one's that
    /// registered.</summary>
    private static async Task<FenceResponse> ActAsync(TestDriver driver, FenceAction action, string node, string device)
    {
        var request = FencingDriver.Request(Agent, action, ("devices", device));
        request.Node = node;
        var response = await driver.FenceAsync(request);
        Assert.True(response.Succeeded, $"{action} of {node}: {response.Reason}");
        return response;
    }
}
