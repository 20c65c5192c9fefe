using System.Globalization;

namespace Microkernel.EndToEnd.Machines;

/// <summary>Says how QEMU is started: what every machine has, so that each can resume the same state.</summary>
public static class QemuLine
{
    /// <summary>Variable that names an accelerator of QEMU, as <c>kvm</c>. Default: QEMU's own translation.</summary>
    /// <remarks>Not KVM where there is one: inside of virtual machines it was seen to hang.</remarks>
    public const string AcceleratorVariable = "MICROKERNEL_LAB_ACCELERATOR";

    /// <summary>Memory of a machine.</summary>
    public const int MemoryMiB = 768;

    /// <summary>What a machine with Xen has besides, for the hypervisor and guests.</summary>
    public const int XenMemoryMiB = 384;

    /// <summary>Words on the kernel's command line of a machine that belongs to no lab yet.</summary>
    public const string NoLab = "lab=none";

    /// <summary>Words on the kernel's command line of a machine that systemd boots.</summary>
    public const string WithSystemd = "lab=systemd systemd.log_color=no";

    /// <summary>Name of the program.</summary>
    public const string Program = "qemu-system-x86_64";

    // QEMU emulates these slower than what kernel and libraries do without them: "fast" string copies go byte by byte.
    private const string Processor = "max,la57=off,-erms,-smap,-smep,-pku,-pks,-mpx,-avx,-avx2,-fma,-f16c,-vaes";

    // At a random address each start of a program would be translated again.
    internal const string Kernel =
        "net.ifnames=0 panic=-1 quiet norandmaps mitigations=off init_on_alloc=0 cryptomgr.notests";

    // Without a size the translated code of each machine takes up to 1 GiB.
    private static string Accelerator =>
        Environment.GetEnvironmentVariable(AcceleratorVariable) is { Length: > 0 } set
            ? set
            : "tcg,thread=multi,tb-size=512";

    /// <summary>Returns the program and its arguments.</summary>
    /// <param name="home">The machine's folder, as the program sees it: its sockets and its disk are there.</param>
    /// <param name="kernelArguments">More words for the kernel.</param>
    public static IReadOnlyList<string> Of(string home, string kernelArguments = "") => Of(
        home, MemoryMiB, Processor, RootDisk(home),
        "-kernel", MachineImage.Kernel, "-initrd", MachineImage.InitialRamDisk,
        "-append", $"console=ttyS0 {Kernel} {kernelArguments}".Trim());

    /// <summary>
    /// Returns the same for a machine whose kernel runs on Xen, with the memory that a machine has for itself.
    /// </summary>
    /// <remarks>Its processor lacks what Xen cannot carry out there for the kernels above it.</remarks>
    public static IReadOnlyList<string> OfXen(string home) => Of(
        home, MemoryMiB + XenMemoryMiB, $"{Processor},-rdtscp,-xsave", RootDisk(home),
        "-kernel", MachineImage.Xen,
        "-initrd", $"{MachineImage.Kernel} console=hvc0 {Kernel},{MachineImage.InitialRamDisk}",
        "-append",
        $"com1=115200,8n1 console=com1 dom0_mem={MemoryMiB}M,max:{MemoryMiB}M spec-ctrl=no xpti=no noreboot");

    /// <summary>Returns the same for a machine of <see cref="StockImage"/>, with memory for several guests.</summary>
    public static IReadOnlyList<string> OfStock(string home, string name) => Of(
        home, 4 * MemoryMiB, Processor, RootDisk(home),
        "-kernel", Path.Combine(StockImage.Directory, "vmlinuz"),
        "-initrd", Path.Combine(StockImage.Directory, "initrd"),
        "-append", $"root=/dev/vda rw console=ttyS0 {Kernel} no_timer_check {WithSystemd} systemd.hostname={name}");

    /// <summary>Returns the same for a machine that has only the iPXE of its network cards to boot by.</summary>
    public static IReadOnlyList<string> OfDiskless(string home) => Of(home, MemoryMiB, Processor, [], "-boot", "n");

    // What a killed machine had written is in the machine's page cache: no power of the real one is cut.
    private static string[] RootDisk(string home) =>
    [
        "-drive", $"file={home}/disk.qcow2,if=none,id=root,cache=unsafe", "-device", "virtio-blk-pci,drive=root,addr=4",
    ];

    private static IReadOnlyList<string> Of(
        string home, int memoryMiB, string processor, string[] disk, params IReadOnlyList<string> system) =>
    [
        Program, "-nodefaults", "-no-user-config", "-display", "none",
        "-machine", "pc", "-accel", Accelerator, "-cpu", processor,
        "-m", memoryMiB.ToString(CultureInfo.InvariantCulture),
        .. system,
        "-chardev", $"file,path={home}/log/console.log,append=on,id=console", "-serial", "chardev:console",
        "-qmp", $"unix:{home}/monitor.sock,server=on,wait=off",
        // A machine that resumes is told so by it, and makes itself other random numbers than its twins.
        "-device", "vmgenid,guid=auto",
        .. disk,
        "-chardev", $"socket,path={home}/agent.sock,server=on,wait=off,id=agent",
        "-device", "virtio-serial-pci,addr=5",
        "-device", "virtserialport,chardev=agent,name=org.qemu.guest_agent.0",
        .. Share("host", home, 6, "security_model=none"),
        .. Share("repository", LabPaths.Repository, 7, "security_model=none,readonly=on"),
        .. Share("dotnet", Path.GetDirectoryName(LabPaths.DotNet)!, 8, "security_model=none,readonly=on"),
    ];

    private static string[] Share(string name, string path, int slot, string options) =>
    [
        "-fsdev", $"local,id={name},path={path},{options}",
        "-device", $"virtio-9p-pci,fsdev={name},mount_tag={name},addr={slot}",
    ];
}
