using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Gives a boot grace period to the last hosts of a cluster shutdown, which have no quorum left to record that they
/// left. They are marked before the quorum ends. When the cluster forms again, nothing starts before they are back or
/// fenced. Pure.
/// </summary>
internal static class ShutdownGracePeriod
{
    /// <summary>Servers that get their power together differ by minutes in how long they take to boot.</summary>
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(3);

    /// <summary>Says why a node that seems lost is waited for; null when it is not.</summary>
    public static string? WaitFor(MembershipInput input, string node, MemberRecord record)
    {
        var timeout = input.Snapshot.Cluster.PostJoinDelay > BootTime
            ? input.Snapshot.Cluster.PostJoinDelay
            : BootTime;
        return record is { MayBeShutDown: true, State: MemberState.Online or MemberState.Unspecified } &&
            !input.Snapshot.FenceRequests.ContainsKey(node) && !(input.SinceAnswer(node) < input.Leading)
            && input.Leading < timeout && WaitingHosts.ObstacleOf(input.Snapshot, node) is null
            ? $"it may have been shut down after the others, and has {DurationText.Format(timeout)} to boot"
            : null;
    }

    /// <summary>Adds to the leader's changes those of the marks.</summary>
    public static void Mark(MembershipInput input, List<MemberChange> changes)
    {
        var nodes = input.Snapshot.OfKind(Object.SpecOneofCase.Node).ToList();
        var online = nodes.Select(node => (
                Node: node,
                Record: changes.Find(change => change.Node == node.Name())?.After
                    ?? input.Snapshot.Members.GetValueOrDefault(node.Name())))
            .Where(member => member.Record?.State == MemberState.Online).ToList();
        // Votes pass to the nodes that stay, so the quorum lasts as long as enough of those are left.
        var isEnding = nodes.Any(node => node.Node.Leave)
            && online.Count(member => !member.Node.Node.Leave && input.CanVote(member.Node.Name()))
                <= ClusterSize.VotersOf(input.Snapshot, nodes.Count(node => input.CanVote(node.Name()))) / 2;
        foreach (var (node, record) in online.Where(member => member.Record!.MayBeShutDown != isEnding))
        {
            var name = node.Name();
            if (!isEnding && input.Core(name) is not { Fault: null })
            {
                continue;
            }

            var marked = record!.Clone();
            marked.MayBeShutDown = isEnding;
            changes.RemoveAll(change => change.Node == name);
            changes.Add(
                new MemberChange(name, input.Snapshot.Members.GetValueOrDefault(name) ?? new MemberRecord(), marked));
        }
    }
}
