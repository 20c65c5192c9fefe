using System.Security.Cryptography;
using Microkernel.Driver;

namespace Microkernel.Drivers.Iscsi.Targets.Tgt;

/// <summary>tgt, a target outside of the kernel, through tgtadm and the socket of its daemon.</summary>
internal sealed class TgtTarget(int controlPort) : ITargetImplementation, IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    private readonly HostTool _tool = new("tgtadm", "tgt", Timeout);
    private readonly TgtAccounts _accounts = new(controlPort);

    // Numbers of targets are ours to give: nobody may take one between the look and the order.
    private readonly SemaphoreSlim _change = new(1);

    public void Check(TargetSpec spec)
    {
        if (spec.Luns.FirstOrDefault(lun => lun.Number == 0) is not null)
        {
            throw new AgentArgumentException(
                "parameters[\"lun.0.device\"]", "tgt has its controller there: count from 1");
        }
    }

    public async Task StartAsync(TargetSpec spec, CancellationToken deadline)
    {
        await _change.WaitAsync(deadline);
        try
        {
            var targets = await ListAsync(deadline);
            var target = targets.FirstOrDefault(target => target.Name == spec.Iqn);
            if (target is not null && Compare(target, spec).IsAsDeclared)
            {
                return;
            }

            if (target is not null)
            {
                await RemoveAsync(target, deadline);
            }

            await ListenAsync(spec.Portals, deadline);
            var id = 1;
            while (targets.Any(other => other != target && other.Id == id))
            {
                id++;
            }

            await MakeAsync(spec, $"{id}", deadline);
        }
        finally
        {
            _change.Release();
        }
    }

    public async Task ReloadAsync(TargetSpec spec, CancellationToken deadline)
    {
        // tgtadm does not tell all that a target has, so that it is re-created; initiators log in again by themselves.
        await StopAsync(spec, deadline);
        await StartAsync(spec, deadline);
    }

    public async Task StopAsync(TargetSpec spec, CancellationToken deadline)
    {
        // A start may be about to give this target its accounts back.
        await _change.WaitAsync(deadline);
        try
        {
            if ((await ListAsync(deadline)).FirstOrDefault(target => target.Name == spec.Iqn) is { } target)
            {
                await RemoveAsync(target, deadline);
            }
        }
        finally
        {
            _change.Release();
        }
    }

    public async Task<TargetState?> LookAsync(TargetSpec spec, CancellationToken deadline) =>
        (await ListAsync(deadline)).FirstOrDefault(target => target.Name == spec.Iqn) is { } target
            ? Compare(target, spec) : null;

    public void Dispose() => _change.Dispose();

    private static TargetState Compare(TgtListing target, TargetSpec spec)
    {
        var found = spec.Luns.Where(lun => target.Disks.GetValueOrDefault(lun.Number) != lun.Device)
            .Select(lun => $"LUN {lun.Number} is not {lun.Device}").ToList();
        found.AddRange(target.Disks.Keys.Except(spec.Luns.Select(lun => lun.Number))
            .Select(number => $"LUN {number} is not declared"));
        var admitted = Admitted(spec);
        found.AddRange(admitted.Except(target.Admitted).Select(name => $"initiator {name} is missing"));
        found.AddRange(target.Admitted.Except(admitted).Select(name => $"initiator {name} is not declared"));
        var cached = spec.Luns.Where(lun => IsWrittenThrough(lun) && !target.WrittenThrough.Contains(lun.Number));
        return new TargetState(found, [.. cached.Select(lun => lun.Number)]);
    }

    /// <summary>
    /// Whether the disk is opened with O_SYNC. The other way, a caching mode page without a write cache, has tgtd sync
    /// after each WRITE only, and not after WRITE SAME, by which initiators write zeros; both together sync twice.
    /// </summary>
    private static bool IsWrittenThrough(LunSpec lun) => lun is { Kind: not LunKind.Passthrough, WriteCache: not true };

    private static IReadOnlyList<string> Admitted(TargetSpec spec) =>
        spec.Initiators.Count == 0 ? ["ALL"] : spec.Initiators;

    /// <summary>Admits initiators last, so that none meets a target that is not whole.</summary>
    private async Task MakeAsync(TargetSpec spec, string id, CancellationToken deadline)
    {
        await AdmAsync("new", "target", deadline, "--tid", id, "-T", spec.Iqn);
        foreach (var lun in spec.Luns)
        {
            await AddAsync(lun, id, deadline);
        }

        foreach (var (name, value) in spec.Options)
        {
            await AdmAsync("update", "target", deadline, "--tid", id, "-n", name, "-v", value);
        }

        foreach (var user in spec.Users)
        {
            await RenewAsync(user, deadline);
            await BindAsync(user.Name, id, isOutgoing: false, deadline);
        }

        if (spec.Mutual is { } mutual)
        {
            await RenewAsync(mutual, deadline);
            await BindAsync(mutual.Name, id, isOutgoing: true, deadline);
        }

        foreach (var initiator in Admitted(spec))
        {
            var kind = IscsiName.IsName(initiator) ? "-Q" : "-I";
            await AdmAsync("bind", "target", deadline, "--tid", id, kind, initiator);
        }
    }

    private async Task AddAsync(LunSpec lun, string id, CancellationToken deadline)
    {
        string[] disk = ["--tid", id, "--lun", $"{lun.Number}"];
        string[] kind = lun.Kind == LunKind.Passthrough ? ["--device-type", "pt", "--bstype", "sg"] : [];
        string[] size = lun.BlockSize is { } bytes ? ["--blocksize", $"{bytes}"] : [];
        string[] flags = IsWrittenThrough(lun) ? ["--bsoflags", "sync"] : [];
        await AdmAsync("new", "logicalunit", deadline, [.. disk, "-b", lun.Device, .. kind, .. size, .. flags]);
        if (lun.Kind == LunKind.Passthrough)
        {
            return;
        }

        (string Name, string? Value)[] settings =
        [
            ("scsi_sn", lun.Serial), ("scsi_id", lun.ScsiId ?? lun.Serial[..Math.Min(24, lun.Serial.Length)]),
            ("vendor_id", lun.Vendor), ("product_id", lun.Product), ("product_rev", lun.Revision),
            ("readonly", lun.ReadOnly ? "1" : null),
        ];
        foreach (var (name, value) in settings.Where(setting => setting.Value is not null))
        {
            await AdmAsync("update", "logicalunit", deadline, [.. disk, "--params", $"{name}={value}"]);
        }
    }

    /// <summary>
    /// Creates an account again, as it may be there with another password. Accounts belong to the whole daemon:
    /// deleting one takes it from every target, and a target without accounts asks for no password. So those targets
    /// have an account that nobody knows meanwhile, and then get theirs back.
    /// </summary>
    private async Task RenewAsync(ChapUser user, CancellationToken deadline)
    {
        var bound = (await ListAsync(deadline)).SelectMany(target => target.Accounts
            .Where(account => account.Name == user.Name).Select(account => (Id: $"{target.Id}", account.IsOutgoing)))
            .ToList();
        var guarded = bound.FindAll(binding => !binding.IsOutgoing);
        var guard = new ChapUser(
            $"guard-{RandomNumberGenerator.GetHexString(8)}", RandomNumberGenerator.GetHexString(32));
        if (guarded.Count > 0)
        {
            await _accounts.AddAsync(guard, deadline);
        }

        foreach (var (id, _) in guarded)
        {
            await BindAsync(guard.Name, id, isOutgoing: false, deadline);
        }

        // Without such an account this fails, and that is well.
        await _tool.TryRunAsync(deadline, Arguments("delete", "account", "--user", user.Name));
        await _accounts.AddAsync(user, deadline);
        foreach (var (id, isOutgoing) in bound)
        {
            await BindAsync(user.Name, id, isOutgoing, deadline);
        }

        if (guarded.Count > 0)
        {
            await AdmAsync("delete", "account", deadline, "--user", guard.Name);
        }
    }

    private async Task BindAsync(string user, string id, bool isOutgoing, CancellationToken deadline)
    {
        string[] direction = isOutgoing ? ["--outgoing"] : [];
        await AdmAsync("bind", "account", deadline, ["--tid", id, "--user", user, .. direction]);
    }

    /// <summary>Has tgtd listen where it does not; its portals are for all of its targets, so they stay.</summary>
    private async Task ListenAsync(IReadOnlyList<Portal> portals, CancellationToken deadline)
    {
        var there = (await AdmAsync("show", "portal", deadline)).Split('\n')
            .Where(line => line.StartsWith("Portal: ", StringComparison.Ordinal))
            .Select(line => Portal.TryParse(line["Portal: ".Length..].Split(',')[0], out var portal) ? portal : default)
            .ToList();
        foreach (var portal in portals.Where(portal => !there.Any(known => known.Port == portal.Port
            && (known.Host == portal.Host || known.Host == "0.0.0.0"))))
        {
            await AdmAsync("new", "portal", deadline, "--param", $"portal={portal}");
        }
    }

    private async Task RemoveAsync(TgtListing target, CancellationToken deadline) =>
        await AdmAsync("delete", "target", deadline, "--force", "--tid", $"{target.Id}");

    private async Task<IReadOnlyList<TgtListing>> ListAsync(CancellationToken deadline)
    {
        try
        {
            return TgtListing.Parse(await AdmAsync("show", "target", deadline));
        }
        catch (FormatException e)
        {
            throw new ResourceActionException($"tgtadm: {e.Message}");
        }
    }

    private async Task<string> AdmAsync(
        string operation, string mode, CancellationToken deadline, params string[] arguments) =>
        await _tool.RunAsync(deadline, Arguments(operation, mode, arguments));

    private string[] Arguments(string operation, string mode, params string[] arguments) =>
        ["-C", $"{controlPort}", "--lld", "iscsi", "--op", operation, "--mode", mode, .. arguments];
}
