using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Admitting;

/// <summary>The hosts of a guest check its new parameters, as they do before a guest is created.</summary>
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
            select JudgeAsync(old, next);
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

    private static IEnumerable<string> HostsOf(Object guest, ClusterSnapshot snapshot)
    {
        var volume = guest.Resource.Parameters.GetValueOrDefault("volumes", "").Split(',')[0].Trim();
        return ActiveState.Anywhere(snapshot).Where(copy => InstanceNames.ResourceOf(copy.Key.Resource) == volume)
            .Select(copy => copy.Key.Node).Distinct().Order(StringComparer.Ordinal);
    }
}
