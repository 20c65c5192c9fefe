using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Admitting;

/// <summary>An edit of a guest gets the checks of a creation: of its volumes, and by its hosts.</summary>
internal static class GuestRule
{
    /// <summary>What a host has against a guest, before and after an edit; empty for nothing.</summary>
    internal sealed record Answer(string Node, string Before, string After);

    public static async Task<List<Objection>> CheckAsync(Change change, IHostChecks hosts, CancellationToken ct)
    {
        var edits =
            from next in change.After.OfKind(Object.SpecOneofCase.Resource)
            where next.Resource.Agent == Defaults.GuestAgent
            let old = change.Before.Find(Object.SpecOneofCase.Resource, next.Name())
            where old?.Resource.Agent == Defaults.GuestAgent
                && !old.Resource.Parameters.Equals(next.Resource.Parameters)
            select (Untied(old, next, change.Before, change.After) ?? Unplugged(old, next, change.Before)) is { } harm
                ? Task.FromResult<Objection?>(harm)
                : JudgeAsync(old, next);
        return [.. (await Task.WhenAll(edits)).OfType<Objection>()];

        async Task<Objection?> JudgeAsync(Object old, Object next) => Judge(
            next.Name(), await Task.WhenAll(HostsOf(old, change.Before).Select(async node =>
                await hosts.GuestObstacleAsync(node, next, ct) is [_, ..] after
                    ? new Answer(node, await hosts.GuestObstacleAsync(node, old, ct) ?? after, after)
                    : new Answer(node, "", ""))));
    }

    /// <summary>A new obstacle is a risk, and a certain harm if it takes the guest's last host. Pure.</summary>
    public static Objection? Judge(string guest, IReadOnlyList<Answer> hosts)
    {
        var obstacles = string.Join("; ", hosts.Where(host => host.After.Length > 0 && host.After != host.Before)
            .Select(host => $"{host.Node} could not run {guest}: {host.After}"));
        var losesAll = hosts.All(host => host.After.Length > 0) && hosts.Any(host => host.Before.Length == 0);
        return obstacles.Length == 0 ? null : new($"{obstacles}. Fix that first", IsRisk: !losesAll);
    }

    /// <summary>A volume without an order could be stopped beneath its guest. Pure.</summary>
    /// <remarks>
    /// A guest that has always been ordered in another way, as through a group, is left to its author.
    /// </remarks>
    public static Objection? Untied(Object old, Object next, ClusterSnapshot before, ClusterSnapshot after)
    {
        return !UntiedOf(old, before).Any() && UntiedOf(next, after).FirstOrDefault() is { } volume
            ? new($"{next.Name()} would use {volume} without being tied to it. Apply the volume's constraints together"
                + " with this edit, or use 'mkctl set', which adds them", IsRisk: false)
            : null;

        static IEnumerable<string> UntiedOf(Object guest, ClusterSnapshot snapshot) => GuestVolumes.Of(guest).Except(
            snapshot.OfKind(Object.SpecOneofCase.Order).Where(one => one.Order.Then == guest.Name())
                .Select(one => one.Order.First));
    }

    /// <summary>A change of its added disks does not restart a guest, so it would keep what is taken. Pure.</summary>
    public static Objection? Unplugged(Object old, Object next, ClusterSnapshot before)
    {
        var was = old.Resource.Parameters;
        var now = next.Resource.Parameters;
        var had = GuestVolumes.DisksOf(was);
        var isRestarted = was.GetValueOrDefault("volumes") != now.GetValueOrDefault("volumes");
        return !isRestarted && !GuestVolumes.DisksOf(now).Take(had.Length).SequenceEqual(had)
            && ActiveState.Anywhere(before).Any(copy => copy.Key.Resource == old.Name())
                ? new($"{old.Name()} runs, so it can only gain disks. Stop it with 'mkctl disable'", IsRisk: false)
                : null;
    }

    private static IEnumerable<string> HostsOf(Object guest, ClusterSnapshot snapshot)
    {
        var volume = GuestVolumes.Of(guest).FirstOrDefault();
        return ActiveState.Anywhere(snapshot).Where(copy => InstanceNames.ResourceOf(copy.Key.Resource) == volume)
            .Select(copy => copy.Key.Node).Distinct().Order(StringComparer.Ordinal);
    }
}
