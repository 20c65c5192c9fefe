using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Verification;

namespace Microkernel.Drivers.Drbd;

/// <summary>What all resources of this host share.</summary>
/// <param name="Client">Path of mkctl.</param>
/// <param name="StateFolder">For what must not outlive a boot.</param>
/// <param name="DataFolder">For what must.</param>
internal sealed record DrbdParts(string Client, string StateFolder, string DataFolder)
{
    /// <summary>The operation's own timeout ends a tool earlier.</summary>
    public static readonly TimeSpan ToolTimeout = TimeSpan.FromHours(1);

    public static HostTool Drbdsetup { get; } = new("drbdsetup", "drbd-utils", ToolTimeout);

    public static HostTool Drbdadm { get; } = new("drbdadm", "drbd-utils", ToolTimeout);

    public static HostTool Modprobe { get; } = new("modprobe", "kmod", ToolTimeout);

    public static HostTool Sync { get; } = new("sync", "coreutils", ToolTimeout);

    public DrbdModule Module { get; } = new(Modprobe, Drbdsetup);

    public SplitBrains Splits { get; } = new(StateFolder);

    public FenceHandler Fencing { get; } = new(Client, StateFolder, DataFolder);

    public VerificationRecords Records { get; } = new(DataFolder);

    public OutdatedRecord OutdatedRecordOf(string resource) => new(DataFolder, resource);

    public DrbdLocalNode LocalNodeOf(DrbdResource resource, params IEnumerable<string> secrets) =>
        new(resource, Module, Splits, Fencing, [.. secrets, .. SecretOf(resource)]);

    /// <summary>The name of a volume, which stands in for its secret at first, need not be hidden.</summary>
    private static IEnumerable<string> SecretOf(DrbdResource resource) =>
        resource.Spec.Sections["net"].GetValueOrDefault("shared-secret") is { } secret && secret != resource.Spec.Name
            ? [secret]
            : [];
}
