using Microkernel.Driver;

namespace Microkernel.Drivers.Iscsi.Targets.Lio;

/// <summary>The kernel's own target, through configfs.</summary>
internal sealed class LioTarget(ConfigTree tree, LioModules modules) : ITargetImplementation
{
    public void Check(TargetSpec spec)
    {
        if (spec.Initiators.FirstOrDefault(initiator => !IscsiName.IsName(initiator)) is { } address)
        {
            throw Beyond("initiators", $"LIO admits initiators by name, and \"{address}\" is not a name");
        }

        if (spec.Users.Count > 1)
        {
            throw Beyond("user.2", "LIO takes one user");
        }

        foreach (var lun in spec.Luns)
        {
            if (lun.ScsiId is not null)
            {
                throw Beyond($"lun.{lun.Number}.scsi-id", "LIO makes it from the serial number");
            }

            if (lun.Kind != LunKind.File && (lun.BlockSize is not null || lun.WriteCache is not null))
            {
                throw Beyond(
                    $"lun.{lun.Number}.{(lun.BlockSize is null ? "write-cache" : "block-size")}",
                    "LIO passes on what the disk itself has");
            }
        }
    }

    public void CheckProtection(TargetSpec spec)
    {
        if (spec.Luns.FirstOrDefault(lun => lun is { ReadOnly: true, Kind: not LunKind.Block }) is { } writable)
        {
            throw Beyond($"lun.{writable.Number}.read-only", "LIO protects only a block device, such as a loop device");
        }
    }

    public async Task StartAsync(TargetSpec spec, CancellationToken deadline)
    {
        await modules.LoadAsync(deadline);
        await tree.RunAsync(
            () =>
            {
                new PortalGroup(tree, spec.Iqn).Apply(AsCompared(spec));
                return true;
            },
            deadline);
    }

    public async Task StopAsync(TargetSpec spec, CancellationToken deadline) => await tree.RunAsync(
        () =>
        {
            new PortalGroup(tree, spec.Iqn).Remove();
            return true;
        },
        deadline);

    public async Task<TargetState?> LookAsync(TargetSpec spec, CancellationToken deadline) =>
        await tree.RunAsync(() => new PortalGroup(tree, spec.Iqn).Look(AsCompared(spec)), deadline);

    /// <summary>The kernel writes an initiator's name in lower case before it looks for it.</summary>
    private static TargetSpec AsCompared(TargetSpec spec) =>
        spec with { Initiators = [.. spec.Initiators.Select(name => name.ToLowerInvariant())] };

    private static AgentArgumentException Beyond(string parameter, string problem) =>
        new($"parameters[\"{parameter}\"]", $"{problem} (implementation tgt differs)");
}
