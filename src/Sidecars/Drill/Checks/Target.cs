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
    ClusterQueries queries, DrillSnapshot snapshot, Companions companions, Object resource, string source,
    string target)
{
    /// <summary>What check_binary of the OCF shell functions prints.</summary>
    private const string MissingProgram = "couldn't find command";

    /// <summary>One cause, such as a missing package, may have any number of symptoms.</summary>
    private const int FaultsMax = 6;

    /// <summary>What the check had to leave open.</summary>
    public List<string> NotChecked { get; } = [];

    /// <summary>Whether the agent's own check fails or lacks a program, so an earlier run proves nothing.</summary>
    public bool IsDoubted { get; private set; }

    private string Name => resource.Name();

    public async Task<List<TargetFault>> CheckAsync()
    {
        NotChecked.AddRange(snapshot.Ignored(Name).Select(word => $"{word}, because of {DrillSnapshot.Ignore}"));
        try
        {
            var found = snapshot.InstanceOn(Name, target) is null ? await CheckStartAsync() : await CheckPortsAsync();
            // A directory that is an obstacle explains the warnings about what is in it.
            var obstacles = found.FindAll(one => one.Weight == DrillWeight.Obstacle && Path.IsPathRooted(one.Subject));
            found.RemoveAll(one => one.Weight == DrillWeight.Warning
                && obstacles.Exists(obstacle => PathNames.IsBelow(one.Subject, obstacle.Subject)));
            return [.. found.OrderBy(one => one.Weight).DistinctBy(one => one.Subject).Take(FaultsMax).Select(Fault)];
        }
        catch (RpcException e) when (!queries.Cancellation.IsCancellationRequested)
        {
            return [new TargetFault(
                Name, target, FailsStart: false, Finding.Of(DrillWeight.Unchecked, DrillCheck.Target, "Node", target,
                    $"what resources need on {target} was not checked: {e.Status.Detail}",
                    "See that core, drivers and microkernel-drill run on each node."))];
        }
    }

    private async Task<List<Difference>> CheckStartAsync()
    {
        var verdict = await queries.AgentAsync(target, resource);
        if (verdict.Missing.Length > 0)
        {
            return [new(DrillWeight.Obstacle, FailsStart: true, verdict.Missing, $"Install or start it on {target}.")];
        }

        var provisions = await companions.ProvisionsAsync(Name, source, target);
        var description = await queries.DescriptionAsync(source, resource.Resource.Agent);
        var declared = HostRequirements.Of(resource.Resource, description, source, target).ToList();
        var ignored = declared.Where(need => snapshot.Ignores(Name, need.Parameter)).Select(need => need.OnSource.Name)
            .Concat(provisions.Paths).ToList();
        declared.RemoveAll(need => ignored.Contains(need.OnSource.Name) || snapshot.Ignores(Name, need.OnSource.Name));
        var found = await CompareDeclaredAsync(declared, provisions);
        // What is given for each node has another name on the target.
        ignored.AddRange(declared.Where(need => !need.OnSource.Equals(need.OnTarget))
            .Select(need => need.OnSource.Name));
        var comparison = await WalkAsync(
            provisions, ignored, service => HostRequirements.Roots(resource.Resource, declared, service));
        if (comparison is not null)
        {
            // Of two warnings about one file, "is empty" says more than "differs".
            found.InsertRange(
                found.Count(one => one.Weight == DrillWeight.Obstacle),
                comparison.Judge(await queries.MemoryAsync(target)));
            NotChecked.AddRange(comparison.NotChecked);
        }

        // The agent would only say the same in other words.
        if (!found.Exists(one => one.FailsStart)
            && await ObjectionAsync(verdict.Objection, provisions, comparison) is { } objection)
        {
            found.Add(objection);
        }

        return found;
    }

    /// <summary>An instance that runs on the target has all that it needs, but clients may not reach it.</summary>
    private async Task<List<Difference>> CheckPortsAsync()
    {
        var provisions = await companions.ProvisionsAsync(Name, source, target);
        var comparison = await WalkAsync(
            provisions with { Freed = [.. Provisions.PortsOf(await companions.ServiceAsync(Name, source))] }, [],
            service => service.Needs.Where(need => need.Question.Kind == Kind.Port)
                .Select(need => new Dependency(need.Question, Evidence.Named)));
        return comparison?.Judge(new HostFact()) ?? [];
    }

    private async Task<List<Difference>> CompareDeclaredAsync(List<HostRequirement> declared, Provisions provisions)
    {
        var found = new List<Difference>();
        var comparison = new Comparison(source, target, provisions.Storage);
        var needs = new Queue<HostRequirement>(declared);
        while (needs.TryDequeue(out var need))
        {
            var here = await queries.DeclaredFactAsync(source, need.OnSource);
            var there = await queries.DeclaredFactAsync(target, need.OnTarget);
            CompareTools(here, there, found);
            if (comparison.Of(need, here, there) is { } difference)
            {
                found.Add(difference with { Subject = new Dependency(need.OnTarget, Evidence.Used).Key });
                continue;
            }

            foreach (var program in HostRequirements.Of(need, here)
                .Where(one => !snapshot.Ignores(Name, one.OnSource.Name)))
            {
                needs.Enqueue(program);
            }
        }

        return [.. found.OrderBy(one => one.Weight)];
    }

    private void CompareTools(HostFact here, HostFact there, List<Difference> found)
    {
        foreach (var tool in Comparison.MissingTools(here, there))
        {
            IsDoubted = true;
            if (HostRequirements.NeedsTool(resource.Resource, tool))
            {
                found.Add(new(
                    DrillWeight.Obstacle, FailsStart: true, $"its agent needs {tool}", $"Install {tool} on {target}."));
            }
            else
            {
                NotChecked.Add($"whether its agent needs {tool}, which {target} lacks");
            }
        }
    }

    /// <summary>Returns null where the running service is not compared.</summary>
    private async Task<ServiceComparison?> WalkAsync(
        Provisions provisions, List<string> ignored, Func<HostFact, IEnumerable<Dependency>> roots)
    {
        if (snapshot.Ignores(Name, "service") || !await queries.ComparesServicesAsync(source)
            || !await queries.ComparesServicesAsync(target))
        {
            NotChecked.Add("what the running service uses");
            return null;
        }

        var service = await companions.ServiceAsync(Name, source);
        if (!service.Exists() && !HostRequirements.IsPassive(resource.Resource.Agent))
        {
            NotChecked.Add($"its libraries and ports, as no process of it is known on {source}");
        }

        var comparison = new ServiceComparison(source, target, service, provisions);
        await new ServiceWalk(
            queries.FactsAsync, comparison,
            word => snapshot.Ignores(Name, word) || ignored.Exists(one => PathNames.IsBelow(word, one)))
            .RunAsync(roots(service));
        return comparison;
    }

    private async Task<Difference?> ObjectionAsync(string objection, Provisions provisions, ServiceComparison? service)
    {
        if (objection.Length == 0 || snapshot.Ignores(Name, HostRequirements.Agent))
        {
            return null;
        }

        IsDoubted = true;
        var remedy = $"See what the agent does: mkctl agent test {Name} validate-all --on {target}.";
        var refusal = new Difference(DrillWeight.Obstacle, FailsStart: true, $"its agent says: {objection}", remedy);
        if (objection.Contains(MissingProgram, StringComparison.Ordinal))
        {
            return refusal;
        }

        var isFirst = snapshot.Before(Name, target).Count == 0;
        var mayMissThem = provisions.MoreThanAddresses || service?.UsesProvisions != false
            || HostRequirements.IsPassive(resource.Resource.Agent)
            || resource.Resource.Parameters.Values.Append(objection).Any(provisions.NamesAddress);
        if (!isFirst && mayMissThem)
        {
            NotChecked.Add($"whether an earlier resource resolves what its agent objects to ({objection})");
            return null;
        }

        return (await queries.AgentAsync(source, resource)).Objection.Length == 0
            ? refusal
            : new Difference(
                DrillWeight.Warning, FailsStart: false,
                $"its agent reports a problem there, and on {source} too: {objection}", remedy);
    }

    private TargetFault Fault(Difference difference) => new(Name, target, difference.FailsStart, Finding.Of(
        difference.Weight, difference.IsOfVersion ? DrillCheck.Version : DrillCheck.Target, "Resource", Name,
        $"{Name} {(difference.FailsStart ? "would not start" : difference.Weight == DrillWeight.Obstacle ? "would behave differently" : "may behave differently")} "
        + $"on {target}: {difference.Message}", difference.Remedy));
}
