namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>
/// One disk of the kernel's own iSCSI target, to which this host is logged in twice under two names, as two nodes would
/// be. It is made only on a virtual machine of the laboratory, which has what it takes and is thrown away afterwards.
/// </summary>
internal sealed class SharedDisk
{
    private const string Make =
        """
        set -e
        modprobe -a target_core_file iscsi_target_mod iscsi_tcp
        pgrep -x iscsid >/dev/null || iscsid
        mountpoint -q /sys/kernel/config || mount -t configfs none /sys/kernel/config
        target=/sys/kernel/config/target disk=/sys/kernel/config/target/core/fileio_0/shared
        mkdir -p $disk
        truncate -s 32M /run/shared-disk
        echo fd_dev_name=/run/shared-disk,fd_dev_size=33554432 >$disk/control
        echo 1 >$disk/enable

        name=iqn.2026-01.org.example:shared portal=127.0.0.1:3260
        group=$target/iscsi/$name/tpgt_1
        mkdir -p $group/lun/lun_0 $group/np/$portal
        ln -s $disk $group/lun/lun_0/shared
        echo 0 >$group/attrib/authentication
        echo 1 >$group/attrib/generate_node_acls
        echo 1 >$group/attrib/cache_dynamic_acls
        echo 0 >$group/attrib/demo_mode_write_protect
        echo 1 >$group/enable

        for node in node1 node2; do
            iscsiadm -m iface -I $node -o new >/dev/null
            iscsiadm -m iface -I $node -o update -n iface.initiatorname -v iqn.2026-01.org.example:$node >/dev/null
            iscsiadm -m node -T $name -p $portal -I $node -o new >/dev/null
            iscsiadm -m node -T $name -p $portal -I $node --login >/dev/null
            session=$(grep -lx $node /sys/class/iscsi_session/*/ifacename)
            until block=$(ls ${session%/*}/device/target*/*/block 2>/dev/null) && [ -b /dev/$block ]; do sleep 0.1; done
            echo /dev/$block
        done
        """;

    private SharedDisk(string first, string second) => (First, Second) = (first, second);

    /// <summary>Gets the device by which the first node sees it.</summary>
    public string First { get; }

    /// <summary>Gets the device by which the second node sees it.</summary>
    public string Second { get; }

    /// <summary>Makes the disk, or skips the test.</summary>
    public static async Task<SharedDisk> CreateAsync()
    {
        Assert.SkipUnless(File.Exists("/run/host/facts"), "this is no virtual machine of the laboratory");
        var (succeeded, output) = await RunAsync(Make);
        Assert.True(succeeded, output);
        var devices = output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return new SharedDisk(devices[^2], devices[^1]);
    }

    /// <summary>Writes through a device, past the page cache; answers whether the disk took it.</summary>
    public static async Task<bool> TryWriteAsync(string device) =>
        (await RunAsync($"dd if=/dev/zero of={device} bs=4096 count=1 oflag=direct conv=nocreat")).Succeeded;

    private static async Task<(bool Succeeded, string Output)> RunAsync(string script)
    {
        var shell = await Subprocess.RunAsync("sh", "-c", $"exec 2>&1\n{script}");
        return (shell.ExitCode == 0, shell.Output);
    }
}
