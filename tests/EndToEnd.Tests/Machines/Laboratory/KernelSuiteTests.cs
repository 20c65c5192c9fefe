using Microkernel.EndToEnd.Tests;

namespace Microkernel.EndToEnd.MachineTests.Laboratory;

/// <summary>
/// Whole test programs on a machine whose kernel has the modules for which they skip tests elsewhere.
/// </summary>
public sealed class KernelSuiteTests : MachineTest
{
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(15);

    [Fact(Explicit = true)]
    public Task Iscsi_OnItsKernel_PassesWithoutSkipping() =>
        RunAsync("Drivers.Tests", "iscsid", "--filter-class *.Iscsi.Tests.*");

    [Fact(Explicit = true)]
    public Task Multipath_OnItsKernel_PassesWithoutSkipping() =>
        RunAsync(
            "Drivers.Tests", "iscsid && modprobe dm-multipath && multipathd", "--filter-class *.Multipath.Tests.*");

    [Fact(Explicit = true)]
    public Task Bonding_OnItsKernel_PassesWithoutSkipping() =>
        RunAsync("Drivers.Tests", "modprobe -a bonding 8021q", "--filter-class *.BondTests *.Bonding.Tests.VlanTests");

    [Fact(Explicit = true)]
    public Task FenceScsi_OnPersistentReservations_PassesWithoutSkipping() =>
        RunAsync("Drivers.Tests", "true", "--filter-class *.Fencing.Tests.ScsiTests");

    [Fact(Explicit = true)]
    public Task DriverLimits_InControlGroups_PassWithoutSkipping() =>
        RunAsync("Core.Tests", "mount -t cgroup2 none /sys/fs/cgroup", "--filter-method *KernelsControlGroups*");

    private static async Task RunAsync(string program, string before, string options)
    {
        await using var lab = await TestLab.StartAsync(
            new([new("service", "10.1.4")], [new("n1", 1, ["service"]) { Machine = new() }]));
        await lab.TurnOnAsync(Cancellation);

        // Its words go to a file that can be read from outside, also when it never ends.
        var result = await lab["n1"].ExecuteAsync(
            [
                "sh", "-c",
                $"""
                . /run/host/facts && {before} || exit
                /run/repository/artifacts/bin/{program}/debug/{program} --progress off --results-directory /run/host/log \
                    --output detailed {options.Replace("*", "\\*", StringComparison.Ordinal)} >/run/host/log/suite.log 2>&1
                code=$?
                cat /run/host/log/suite.log
                exit $code
                """,
            ],
            Deadline, Cancellation);

        TestContext.Current.TestOutputHelper?.WriteLine(result.Output);
        result.EnsureSuccess();
        Assert.Contains("skipped: 0", result.Output, StringComparison.Ordinal);
    }
}
