using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.MachineTests.Laboratory;

/// <summary>The real fence_ipmilan(8) on one machine cuts the power of another, through its BMC.</summary>
public sealed class IpmiFencingTests : MachineTest
{
    [Fact(Explicit = true)]
    public async Task FenceIpmilan_OffAndOn_MachineIsGoneAndBootsAgain()
    {
        await using var lab = await StartLabAsync(Pair());
        var victim = (VirtualMachine)lab["n2"];

        (await FenceAsync(lab, "off")).EnsureSuccess();
        Assert.False(await victim.IsOnAsync(Cancellation));
        const int Off = 2;
        Assert.Equal(Off, (await FenceAsync(lab, "status")).ExitCode);

        (await FenceAsync(lab, "on")).EnsureSuccess();
        await victim.WaitUntilUpAsync(Cancellation);
        Assert.Equal(0, (await FenceAsync(lab, "status")).ExitCode);
    }

    private static Task<CommandResult> FenceAsync(Lab lab, string action)
    {
        var address = IpmiSimulator.AddressOf(lab["n2"].Spec, lab.Topology);
        var options = $"ip={address}\\nusername={IpmiSimulator.User}\\npassword={IpmiSimulator.Password}\\n"
            + $"lanplus=1\\ncipher=3\\npower_wait=1\\naction={action}\\n";
        return lab["n1"].ExecuteAsync(["sh", "-c", $"printf '{options}' | fence_ipmilan"], Patience, Cancellation);
    }
}
