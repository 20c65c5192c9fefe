using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill.Checks;

/// <summary>Something wrong with a resource on the node that it would go to.</summary>
/// <param name="Resource">The resource.</param>
/// <param name="Node">That node.</param>
/// <param name="FailsStart">Whether the start would fail, so that the cluster would notice and try the next
/// node.</param>
/// <param name="Finding">For people.</param>
internal sealed record TargetFault(string Resource, string Node, bool FailsStart, DrillFinding Finding);

/// <summary>Checks one resource on the node that it would go to, against the node where it runs.</summary>
internal sealed class Target(
    ClusterQueries queries, DrillSnapshot snapshot, Object resource, string source, string target)
{
    /// <summary>What check_binary of the OCF shell functions prints.</summary>
    private const string MissingProgram = "couldn't find command";

    private readonly List<string> _before = snapshot.AgentsBefore(resource.Name(), target);

    private string Name => resource.Name();

    public async Task<List<TargetFault>> CheckAsync()
    {
        try
        {
            var verdict = await queries.AgentAsync(target, resource);
            if (verdict.Missing.Length > 0)
            {
                return [Fault(new Difference(
                    DrillWeight.Obstacle, FailsStart: true, verdict.Missing, $"Install or start it on {target}."))];
            }

            var faults = await CompareAsync();
            // The agent would only say the same in other words.
            if (!faults.Exists(fault => fault.FailsStart) && await ObjectionAsync(verdict.Objection) is { } objection)
            {
                faults.Add(Fault(objection));
            }

            return faults;
        }
        catch (RpcException e) when (!queries.Cancellation.IsCancellationRequested)
        {
            return [new TargetFault(
                Name, target, FailsStart: false, Finding.Of(DrillWeight.Unchecked, DrillCheck.Target, "Node", target,
                    $"what resources need on {target} was not checked: {e.Status.Detail}",
                    "See that core, drivers and microkernel-drill run on each node."))];
        }
    }

    private async Task<List<TargetFault>> CompareAsync()
    {
        var faults = new List<TargetFault>();
        var description = await queries.DescriptionAsync(source, resource.Resource.Agent);
        var comparison = new Comparison(source, target, mayBeProvided: _before.Exists(HostRequirements.MayProvide));
        var needs = new Queue<HostRequirement>(HostRequirements.Of(resource.Resource, description, source, target)
            .Where(need => !snapshot.Ignores(Name, need.Parameter)));
        while (needs.TryDequeue(out var need))
        {
            var here = await queries.FactAsync(source, need.OnSource);
            if (comparison.Of(need, here, await queries.FactAsync(target, need.OnTarget)) is { } difference)
            {
                faults.Add(Fault(difference));
            }
            else
            {
                foreach (var program in HostRequirements.Of(need, here))
                {
                    needs.Enqueue(program);
                }
            }
        }
        return faults;
    }

    private async Task<Difference?> ObjectionAsync(string objection)
    {
        if (objection.Length == 0 || snapshot.Ignores(Name, HostRequirements.Agent))
        {
            return null;
        }

        var remedy = $"See what the agent does: mkctl agent test {Name} validate-all --on {target}.";
        var refusal = new Difference(DrillWeight.Obstacle, FailsStart: true, $"its agent says: {objection}", remedy);
        if (objection.Contains(MissingProgram, StringComparison.Ordinal))
        {
            return refusal;
        }

        // It may miss a file system or an address that would be there by then.
        if (_before.Count > 0)
        {
            return null;
        }

        return (await queries.AgentAsync(source, resource)).Objection.Length == 0
            ? refusal
            : new Difference(
                DrillWeight.Warning, FailsStart: false, $"its agent objects there, and on {source} too: {objection}",
                remedy);
    }

    private TargetFault Fault(Difference difference) => new(Name, target, difference.FailsStart, Finding.Of(
        difference.Weight, difference.IsOfVersion ? DrillCheck.Version : DrillCheck.Target, "Resource", Name,
        $"{Name} {(difference.FailsStart ? "would not start" : difference.Weight == DrillWeight.Obstacle ? "would not work as now" : "may not work as now")} "
        + $"on {target}: {difference.Message}", difference.Remedy));
}
