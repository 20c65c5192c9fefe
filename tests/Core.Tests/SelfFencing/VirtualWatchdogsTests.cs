using Microkernel.Core.Machine;

namespace Microkernel.Core.Tests.SelfFencing;

public sealed class VirtualWatchdogsTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory();

    public void Dispose() => _root.Delete(recursive: true);

    [Theory]
    [InlineData("i6300ESB timer", "flags : fpu hypervisor", "", true)]
    [InlineData("Software Watchdog", "flags : fpu", "", false)]
    [InlineData("iTCO_wdt", "flags : fpu hypervisor", "control_d", false)]
    public void Watchdog_PausesOnlyInAGuest(string identity, string processor, string xen, bool pauses)
    {
        File.WriteAllText($"{_root.CreateSubdirectory("proc/xen")}/capabilities", xen);
        File.WriteAllText($"{_root}/proc/cpuinfo", processor);

        Assert.Equal(pauses, VirtualWatchdogs.Include(identity, _root.FullName));
    }
}
