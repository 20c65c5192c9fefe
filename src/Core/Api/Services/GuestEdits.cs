using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>Has the hosts of a guest check its new parameters, as they do before a guest is created.</summary>
internal sealed class GuestEdits(GuestDrivers drivers, ClusterTracker tracker, TimeProvider time)
{
    private const int GuestsAtOnce = 4;

    /// <summary>A command waits for it. A host that does not answer has no objection.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(6);

    /// <summary>Returns why an edit is refused; null if it is not. Pure.</summary>
    /// <param name="hosts">What each host has against the guest, before and after the edit; empty for nothing.</param>
    /// <param name="force">It accepts all but the loss of the last host.</param>
    public static string? Refusal(IReadOnlyList<(string Node, string Before, string After)> hosts, bool force)
    {
        var objections = string.Join("; ", hosts.Where(host => host.After.Length > 0 && host.After != host.Before)
            .Select(host => $"{host.Node} could not run it: {host.After}"));
        var losesAll = hosts.All(host => host.After.Length > 0) && hosts.Any(host => host.Before.Length == 0);
        return objections.Length == 0 ? null
            : losesAll ? objections
            : force ? null
            : $"{objections}. Fix that first, or use --force";
    }

    public async Task<IReadOnlyList<FieldProblem>> CheckAsync(ApplyRequest request, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var edits =
            from next in request.Objects
            where next.Resource?.Agent == Defaults.GuestAgent && next.Metadata is not null
            let old = snapshot.Find(Object.SpecOneofCase.Resource, next.Name())
            where old?.Resource.Agent == Defaults.GuestAgent
                && !old.Resource.Parameters.Equals(next.Resource.Parameters)
            select (Old: old, Next: next);
        var deadline = time.DeadlineAfter(Timeout);
        var problems = new List<FieldProblem?>();
        foreach (var some in edits.Chunk(GuestsAtOnce))
        {
            problems.AddRange(await Task.WhenAll(some.Select(edit => CheckAsync(edit.Old, edit.Next))));
        }

        return [.. problems.OfType<FieldProblem>()];

        async Task<FieldProblem?> CheckAsync(Object old, Object next)
        {
            var hosts = await Task.WhenAll(HostsOf(old, snapshot).Select(async node =>
                await AskAsync(node, old, next) is [_, ..] after
                    ? (node, await AskAsync(node, old, old) ?? after, after)
                    : (node, "", "")));
            return Refusal(hosts, request.Force) is { } reason
                ? new(next.KindName(), next.Name(), "spec.parameters", null, reason, null)
                : null;
        }

        async Task<string?> AskAsync(string node, Object old, Object version)
        {
            var question = new DescribeGuestHostRequest { Node = node, Guest = old.InstanceName() };
            question.Parameters.Add(version.Resource.Parameters);
            try
            {
                return (await drivers.On(node).DescribeGuestHostAsync(question, null, deadline, ct)).Obstacle;
            }
            catch (RpcException)
            {
                // That includes a malformed parameter, which the agent's own check names.
                return null;
            }
        }
    }

    private static IEnumerable<string> HostsOf(Object guest, ClusterSnapshot snapshot)
    {
        var volume = guest.Resource.Parameters.GetValueOrDefault("volumes", "").Split(',')[0].Trim();
        return ActiveState.Anywhere(snapshot).Where(copy => InstanceNames.ResourceOf(copy.Key.Resource) == volume)
            .Select(copy => copy.Key.Node).Distinct().Order(StringComparer.Ordinal);
    }
}
