using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>
/// Asks this node's drivers to validate the agents and parameters of resources and fence devices before they are
/// declared.
/// </summary>
internal sealed class AgentChecker(
    DriverRegistry drivers, AgentLookup lookup, FenceAgentMetadataStore agentMetadata, SecretVault vault,
    NodeIdentity self, LocalFiles files, KernelContext kernel, TimeProvider time)
{
    /// <summary>An agent's own check starts a program: of a whole configuration it would take minutes.</summary>
    private const int OwnChecksMax = 20;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Finds what the agents of resources refuse. Where no driver of this node runs such agents, this node cannot tell,
    /// and says so in a warning. So is an agent that only others have.
    /// </summary>
    public async Task<AgentFindings> CheckResourcesAsync(
        ClusterSnapshot snapshot, IEnumerable<Object> changed, bool strict, bool force, CancellationToken ct)
    {
        var problems = new List<FieldProblem>();
        var forcible = new List<FieldProblem>();
        var risks = new List<string>();
        var warnings = new List<V1.FieldWarning>();
        var accepted = new List<(DriverConnection Driver, Object Resource)>();
        // The resource, its Secrets, or the group that clones it, may be declared by this very change.
        var after = With(snapshot, changed);
        var coming = FileChanges.Rewritten(snapshot, after).ToHashSet(ReferenceEqualityComparer.Instance);
        foreach (var resource in changed.Where(one => one.SpecCase == Object.SpecOneofCase.Resource
            && IsNew(snapshot, one)))
        {
            if (drivers.ActiveFor(resource.Resource.Agent) is not { } driver)
            {
                warnings.Add(resource.Warning(
                    $"no driver on {self.Node} runs {resource.Resource.Agent}, so its agent was not asked"));
                continue;
            }
            var awaitsFile = after.FilesOf(resource.Name()).Any(coming.Contains);
            var found = await AskAsync(driver, resource, after, awaitsFile, ct);
            Sort(found, problems, warnings);
            // An agent would look for a file that this change has yet to bring.
            if (found.All(one => one.Warning) && !awaitsFile)
            {
                accepted.Add((driver, resource));
            }
        }
        // An agent's own check looks at this host, which says nothing if that is a witness.
        if (problems.Count == 0 && accepted.Count <= OwnChecksMax && !IsWitness(snapshot, self.Node))
        {
            foreach (var (resource, objections) in await Task.WhenAll(
                accepted.Select(async one => (one.Resource, await RunAgentAsync(one.Driver, one.Resource, after, ct)))))
            {
                foreach (var objection in objections)
                {
                    if (strict && objection.Everywhere)
                    {
                        forcible.Add(Field(resource, objection));
                        continue;
                    }

                    warnings.Add(resource.Warning(
                        $"{resource.Resource.Agent} would not start it on {self.Node}: {objection.Message}"));
                    if (WouldRestart(after, resource)
                        && (objection.Everywhere || await IsCausedByEditAsync(snapshot, resource, changed, ct)))
                    {
                        var fault = objection.Message.TrimEnd('.');
                        var reason = $"{fault}; it would be stopped and could not start again. "
                            + "If its agent is mistaken, use --force";
                        risks.Add($"{resource.Name()} would be stopped and could not start again: {fault}");
                        forcible.AddRange(force ? [] : [Field(resource, new(objection) { Message = reason })]);
                    }
                }
            }
        }

        return new(problems, forcible, risks, warnings);
    }

    /// <summary>Adds what the agents of fence devices refuse.</summary>
    public async Task CheckDevicesAsync(
        ClusterSnapshot snapshot, IEnumerable<Object> changed, AgentFindings found, CancellationToken ct)
    {
        foreach (var device in changed.Where(candidate => candidate.SpecCase == Object.SpecOneofCase.FenceDevice))
        {
            var given = FenceParameters.Given(device, snapshot.Objects.Values.Concat(changed));
            Sort(await AskAsync(device, snapshot, given, ct), found.Problems, found.Warnings);
        }
    }

    public static bool IsWitness(ClusterSnapshot snapshot, string node) =>
        snapshot.Find(Object.SpecOneofCase.Node, node)?.Node.EffectiveRole() == V1.NodeRole.Witness;

    private static void Sort(
        IReadOnlyList<(FieldProblem Problem, bool Warning)> found, List<FieldProblem> problems,
        List<V1.FieldWarning> warnings)
    {
        warnings.AddRange(found.Where(one => one.Warning).Select(one => one.Problem.AsWarning()));
        problems.AddRange(found.Where(one => !one.Warning).Select(one => one.Problem));
    }

    /// <summary>Whether the earlier definition passes here, and no other resource may bring what is missing.</summary>
    private async Task<bool> IsCausedByEditAsync(
        ClusterSnapshot before, Object resource, IEnumerable<Object> changed, CancellationToken ct) =>
        changed.Count(one => one.Resource is not null) == 1
        && before.Find(resource.SpecCase, resource.Name()) is { } old
        && drivers.ActiveFor(old.Resource.Agent) is { } driver && !(await RunAgentAsync(driver, old, before, ct)).Any();

    /// <summary>Whether an agent was not asked about these parameters before.</summary>
    public static bool IsNew(ClusterSnapshot snapshot, Object resource) =>
        snapshot.Find(Object.SpecOneofCase.Resource, resource.Name())?.Resource is not { } before ||
        before.Agent != resource.Resource.Agent || !before.Parameters.Equals(resource.Resource.Parameters) ||
        !before.SecretParameters.Equals(resource.Resource.SecretParameters);

    /// <summary>
    /// Has an agent check the parameters itself ("validate-all"). It looks at this node too, and what that lacks
    /// another one may have, or it may be there later.
    /// </summary>
    private async Task<IEnumerable<ParameterProblem>> RunAgentAsync(
        DriverConnection driver, Object resource, ClusterSnapshot snapshot, CancellationToken ct)
    {
        try
        {
            return (await ValidateAsync(
                driver, resource, snapshot, runAgent: true, ct)).Problems.Where(problem => !problem.Warning);
        }
        catch (RpcException)
        {
            // Its description has accepted them, and a slow check is no objection.
            return [];
        }
    }

    /// <summary>Fence agents differ between hosts less than their parameters do: only a missing agent is an
    /// error.</summary>
    private async Task<IReadOnlyList<(FieldProblem Problem, bool Warning)>> AskAsync(
        Object device, ClusterSnapshot snapshot, IReadOnlySet<string> given, CancellationToken ct)
    {
        var spec = device.FenceDevice;
        if (BuiltInDevices.Has(spec.Agent))
        {
            return [];
        }

        if (drivers.Active(Capability.Fencing) is not { } driver)
        {
            return [(About(device, "spec.agent", spec.Agent,
                $"no fencing driver acts on {self.Node}, so the agent was not asked"), true)];
        }

        try
        {
            var described = await driver.Control.DescribeAgentAsync(
                new DescribeAgentRequest { Agent = "fence:" + spec.Agent },
                deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
            // Known before the device is declared, so that nothing starts on a node that it has to let in first.
            await kernel.InvokeAsync(() => agentMetadata.KeepAsync(spec.Agent, described.Agent, ct));
            var known = described.Agent.Parameters.Select(parameter => parameter.Name).ToHashSet();
            return
            [
                .. spec.Parameters.Keys.Concat(spec.SecretParameters.Keys)
                    .Where(name => known.Count > 0 && !known.Contains(name) && name is not "action")
                    .Select(name => (About(
                        device, $"spec.parameters.{name}", null, $"{spec.Agent} knows no such parameter"), true)),
                .. FenceParameters.Missing(described.Agent, given)
                    .Select(name => (About(
                        device, $"spec.parameters.{name}", null,
                        $"{spec.Agent} needs it, and nothing gives it"), true)),
            ];
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.NotFound)
        {
            return [(About(device, "spec.agent", spec.Agent,
                $"{self.Node} has no such agent{await NearestAsync(driver, "fence:" + spec.Agent, ct)}",
                "the name of an installed one, such as fence_ipmilan or external/rackpdu"),
                await lookup.IsElsewhereAsync(snapshot, "fence:" + spec.Agent, ct))];
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.FailedPrecondition)
        {
            return [(About(device, "spec.agent", spec.Agent,
                $"it does not describe itself ({e.Status.Detail}). Until it is known to tell actions apart it is run only to fence, "
                + "and its success is no proof without trustAgent: true, unless action=status then exits with 2"),
                true)];
        }
        catch (RpcException e)
        {
            return [(About(device, "spec.agent", spec.Agent,
                $"the fencing driver on {self.Node} could not be asked: {e.Status.Detail}"), true)];
        }
    }

    /// <summary>Has a driver check the parameters of a resource.</summary>
    public async Task<ValidateResponse> ValidateAsync(
        DriverConnection driver, Object resource, ClusterSnapshot snapshot, bool runAgent, CancellationToken ct)
    {
        if (runAgent && await kernel.InvokeAsync(() => files.PutForProbeAsync(snapshot.FilesOf(resource.Name()), ct))
            is { } error)
        {
            return new ValidateResponse { Problems = { new ParameterProblem { Message = error } } };
        }

        var spec = resource.Resource;
        var request = new ValidateRequest { Agent = spec.Agent, RunAgent = runAgent };
        request.Parameters.Add(spec.Parameters);
        var clone = snapshot.CloneOf(resource.Name());
        foreach (var (name, value) in CloneMeta.Of(snapshot, resource.Name(), clone, ResourceAction.Monitor, self.Node))
        {
            request.Meta[name] = value;
        }

        foreach (var (name, value) in vault.Resolve(snapshot, spec.SecretParameters))
        {
            request.SecretParameters[name] = value;
        }

        // Any value stands for a secret that has none yet.
        foreach (var name in spec.SecretParameters.Keys)
        {
            request.SecretParameters.TryAdd(name, "?");
        }

        return await driver.Resources.ValidateAsync(
            request, deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
    }

    private async Task<IReadOnlyList<(FieldProblem Problem, bool Warning)>> AskAsync(
        DriverConnection driver, Object resource, ClusterSnapshot snapshot, bool awaitsFile, CancellationToken ct)
    {
        var spec = resource.Resource;
        try
        {
            var response = await ValidateAsync(driver, resource, snapshot, runAgent: false, ct);
            return [.. response.Problems.Select(problem => (Field(resource, problem), problem.Warning))];
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.NotFound && awaitsFile)
        {
            var remark = $"{self.Node} has no such agent yet, so one of its Files has to bring it";
            return [(About(resource, "spec.agent", spec.Agent, remark), true)];
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.NotFound)
        {
            return [(About(resource, "spec.agent", spec.Agent,
                $"{self.Node} has no such agent{await NearestAsync(driver, spec.Agent, ct)}",
                "the full name of an installed one, such as ocf:heartbeat:IPaddr2"),
                await lookup.IsElsewhereAsync(snapshot, spec.Agent, ct))];
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.InvalidArgument || MessageTooLarge.Is(e.Status))
        {
            // It would refuse each start in the same way.
            return [(About(resource, "spec.parameters", null,
                $"the driver of {spec.Agent} does not take them: {e.Status.Detail}"), false)];
        }
        catch (RpcException e)
        {
            return [(About(resource, "spec.agent", spec.Agent,
                $"the driver on {self.Node} could not be asked: {e.Status.Detail}"), true)];
        }
    }

    private async Task<string> NearestAsync(DriverConnection driver, string agent, CancellationToken ct)
    {
        try
        {
            var known = await driver.Control.ListAgentsAsync(
                new ListAgentsRequest(), deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
            return NearestName.Find(agent, known.Agents) is { } near
                ? $" (did you mean {near[(near.StartsWith("fence:", StringComparison.Ordinal) ? "fence:".Length : 0)..]}?)"
                : "";
        }
        catch (RpcException)
        {
            return "";
        }
    }

    private static bool WouldRestart(ClusterSnapshot after, Object resource) =>
        after.IsManaged(resource) && !after.IsDisabled(resource) && ActiveState.Anywhere(after).Any(copy =>
            InstanceNames.ResourceOf(copy.Key.Resource) == resource.Name()
            && copy.Value.State == Node.V1.RecordedState.Started);

    private static ClusterSnapshot With(ClusterSnapshot snapshot, IEnumerable<Object> changed) => snapshot with
    {
        Objects = snapshot.Objects.SetItems(changed.Select(one => KeyValuePair.Create(ObjectCodec.Key(one), one))),
    };

    private static FieldProblem Field(Object resource, ParameterProblem problem) => About(
        resource, problem.Parameter.Length > 0 ? $"spec.parameters.{problem.Parameter}" : "spec.parameters", null,
        problem.Message);

    private static FieldProblem About(Object of, string path, string? value, string message, string? expected = null) =>
        new(of.KindName(), of.Name(), path, value, message, expected);
}
