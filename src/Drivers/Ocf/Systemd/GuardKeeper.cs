using Microkernel.Driver;
using Microkernel.Driver.V1;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Has the <see cref="GuardedUnits"/> follow the configuration. Until the node is online and its probes guard them,
/// it also does that by this node's own copy: a host that was fenced may boot and stay cut off for hours.
/// </summary>
internal sealed class GuardKeeper(
    IDriverSession session, SystemdBus bus, StartPolicy policy, StartGuard guard, GuardedUnits listed, BootCheck boot)
{
    /// <summary>A driver whose last resource is deleted must have noticed that before it goes idle.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private Task _keeping = Task.CompletedTask;
    private bool _wasQuorate;
    private long? _guardedRevision, _listedRevision;

    public void Begin()
    {
        if (_keeping.IsCompleted && session.CoreSocket.Length > 0)
        {
            _keeping = Task.Run(KeepAsync);
        }
    }

    private async Task KeepAsync()
    {
        for (; session.IsActive; await Task.Delay(Interval))
        {
            try
            {
                await FollowAsync(CancellationToken.None);
            }
            catch (Exception e) when (e is DBusExceptionBase or IOException or UnauthorizedAccessException)
            {
                // The next round tries again.
            }
        }
    }

    private async Task FollowAsync(CancellationToken ct)
    {
        var glance = await policy.AskCoreAsync(withResources: false, ct);
        // For a moment, a core that has just got its quorum still shows the last boot.
        var isCurrent = glance.Quorate && _wasQuorate;
        _wasQuorate = glance.Quorate;
        var revision = glance.ObjectsRevision;
        var isDone = revision != 0 && revision == (isCurrent ? _listedRevision : _guardedRevision);
        if (glance.Hosts.Count == 0 || isDone || await policy.AskCoreAsync(withResources: true, ct) is not
            { Hosts.Count: > 0 } facts)
        {
            return;
        }

        var asking = policy.AskingUnits(facts).ToHashSet();
        var keepsPacemakerOff = policy.Managed(facts).Any() && (listed.Has(Pacemaker.Unit) || !Pacemaker.Runs);
        // Maintenance lets a person start a second copy, but not the next boot.
        var kept = policy.Absent(facts).SelectMany(one => UnitsBeside(one).Append(policy.UnitOf(one))).OfType<string>()
            .Where(listed.Has);
        var others = policy.Managed(facts).SelectMany(UnitsBeside).Concat(keepsPacemakerOff ? [Pacemaker.Unit] : [])
            .Concat(kept).Except(asking).ToList();
        var areReleased = await ReleaseAsync(others, ct);
        await GuardAsync(asking.Where(unit => _listedRevision is null || !listed.IsReleased(unit)), ct);
        areReleased &= await ReleaseAsync(asking, ct);
        if (isCurrent)
        {
            await ListAsync([.. asking, .. others], ct);
        }

        _guardedRevision = areReleased ? revision : null;
        _listedRevision = areReleased && isCurrent ? revision : _listedRevision;
    }

    private IEnumerable<string> UnitsBeside(ResourceFacts resource) => boot.UnitsBeside(new CheckedResource(
        resource.Name, resource.Agent, new(resource.Parameters, new Dictionary<string, string>()),
        IsPlainClone: resource.Meta.GetValueOrDefault("promotable") == "false"));

    private async Task GuardAsync(IEnumerable<string> units, CancellationToken ct)
    {
        var isChanged = false;
        foreach (var unit in units)
        {
            var withParts = await bus.ReadWithPartsAsync(unit, ct);
            isChanged |= session.IsActive && guard.WriteUnlessStarted(withParts);
        }

        if (isChanged)
        {
            await bus.ReloadAsync(ct);
        }
    }

    /// <summary>Releases the units whose start at boot has been skipped; returns whether none is left.</summary>
    private async Task<bool> ReleaseAsync(IEnumerable<string> units, CancellationToken ct)
    {
        var areAll = true;
        foreach (var unit in units.Where(unit => listed.Has(unit) && !listed.IsReleased(unit)))
        {
            if ((await bus.ReadWithPartsAsync(unit, ct)).Exists(part => part.HasJob))
            {
                areAll = false;
                continue;
            }

            listed.Release(unit);
        }

        return areAll;
    }

    private async Task ListAsync(List<string> units, CancellationToken ct)
    {
        listed.Owners.Except(units).ToList().ForEach(listed.Remove);
        foreach (var unit in units.Where(unit => !listed.Has(unit)))
        {
            var withParts = await bus.ReadWithPartsAsync(unit, ct);
            listed.Add(unit, StartGuard.StartedTogether(withParts).Select(one => one.Name));
        }
    }
}
