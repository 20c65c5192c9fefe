using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Objects;
using Microkernel.Api.Security;
using Microkernel.Kernel.Membership;
using Microkernel.V1;
using Simulation.Checks;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Faults;

/// <summary>An operator who changes things at any moment, and sets all right in the end.</summary>
internal sealed class SimulatedOperator(ClusterWorld world)
{
    /// <summary>For each object, how many changes of it were acknowledged.</summary>
    private readonly Dictionary<(Object.SpecOneofCase Kind, string Name), ulong> _acknowledged = [];
    private bool _hasSetRight;

    /// <summary>Whether the cluster has been told what to run.</summary>
    public bool HasDeclared { get; private set; }

    /// <summary>Declares what the cluster runs, as soon as it takes it.</summary>
    public void Declare() => Ask("declares the cluster", async core =>
    {
        await core.Get<ObjectWriter>()
            .ApplyAsync(new() { Objects = { world.Manifest } }, audit: null, core.Process.Ended);
        HasDeclared = true;
    });

    /// <summary>Asks for a move, also where it has to wait.</summary>
    public void Move(string resource, string node) => Ask($"moves {resource} to {node}", core => core.Operations.Move(
        new MoveRequest { Resource = resource, Node = node, Force = true }, Script.Call));

    /// <summary>Does something at random.</summary>
    public void Act()
    {
        var node = world.Hosts[world.Random.Next(world.Hosts.Count)].Name;
        var resource = ClusterManifest.Resources[world.Random.Next(ClusterManifest.Resources.Count)];
        var context = Script.Call;
        world.Harm.Changed();
        switch (world.Random.Next(10))
        {
            case 0:
                Move(resource, node);
                break;
            case 1:
                world.Harm.Troubled(world.Hosts.First(host => host.Name == node));
                Ask($"fences {node}", core => core.Operations.Fence(new FenceRequest { Node = node }, context));
                break;
            case 2:
                var standby = world.Random.Next(2) == 0;
                Ask($"sets standby of {node} to {standby}", core => core.Operations.SetStandby(
                    new SetStandbyRequest { Node = node, Standby = standby }, context));
                break;
            case 3:
                var disabled = world.Random.Next(2) == 0;
                Ask($"{(disabled ? "disables" : "enables")} {resource}", core => ChangeAsync(
                    core, Object.SpecOneofCase.Resource, resource,
                    found => found.Resource.TargetRole = disabled ? TargetRole.Stopped : TargetRole.Started));
                break;
            case 4:
                var maintenance = world.Random.Next(2) == 0;
                Ask($"sets maintenance to {maintenance}", core => ChangeAsync(
                    core, Object.SpecOneofCase.Cluster, "cluster", found => found.Cluster.Maintenance = maintenance));
                break;
            case 5:
                Ask($"changes {resource}", core => ChangeAsync(
                    core, Object.SpecOneofCase.Resource, resource,
                    found => found.Resource.Parameters["value"] = $"{world.Random.Next(1000)}"));
                break;
            case 6:
                var managed = world.Random.Next(2) == 0;
                Ask($"sets managed of {resource} to {managed}", core => ChangeAsync(
                    core, Object.SpecOneofCase.Resource, resource, found => found.Resource.Managed = managed));
                break;
            case 7:
                var leftAlone = world.Random.Next(2) == 0;
                Ask($"sets maintenance of {node} to {leftAlone}", core => ChangeAsync(
                    core, Object.SpecOneofCase.Node, node, found => found.Node.Maintenance = leftAlone));
                break;
            case 8:
                Ask($"refreshes {resource}", core => core.Operations.Refresh(
                    new RefreshRequest { Resource = resource }, context));
                break;
            default:
                Ask($"cleans up {resource}", core => core.Operations.Cleanup(
                    new CleanupRequest { Resource = resource }, context));
                break;
        }
    }

    /// <summary>Begins a change of the authority, or ends it.</summary>
    public void RotateAuthority() => Ask("rotates the authority", core => core.Create<CertificateIssuer>().RotateAsync(
        finish: core.Snapshot.Authority is { Authorities.Count: > 1 },
        new Caller(Microkernel.Security.Identities.Role.Admin, "root", "", ""), core.Process.Ended));

    /// <summary>No longer expects the changes so far to be kept.</summary>
    public void ForgetAcknowledged() => _acknowledged.Clear();

    /// <summary>Asks for every host to be fenced, without waiting for one to be off.</summary>
    public void FenceAll() => Ask("fences all hosts", core => Task.WhenAll(world.Hosts.Select(host =>
        core.Operations.Fence(new FenceRequest { Node = host.Name, Force = true }, Script.Call))));

    /// <summary>
    /// Takes a host out of the cluster in order, switches it off when it has left or patience ends, and brings it back.
    /// </summary>
    public void ShutDown(SimulatedHost host)
    {
        SetLeave(host, leave: true);
        Wait(60);

        void Wait(int seconds) => world.Events.Plan(1000, () =>
        {
            // The faults have ended, and the host was asked to stay.
            if (_hasSetRight)
            {
                return;
            }

            if (seconds > 0 && host.Core is { } core && !core.Get<GracefulLeave>().HasLeft)
            {
                Wait(seconds - 1);
                return;
            }

            host.PowerOff("it is shut down");
            world.Events.Plan(5000 + world.Random.Next(20_000), () =>
            {
                host.PowerOn();
                SetLeave(host, leave: false);
            });
        });
    }

    /// <summary>Wants all to run everywhere again, and forgets what failed.</summary>
    public void SetRight() => Ask("sets all right", async core =>
    {
        var context = Script.Call;
        _hasSetRight = true;
        world.Harm.Changed();
        await ChangeAsync(core, Object.SpecOneofCase.Cluster, "cluster", found => found.Cluster.Maintenance = false);
        foreach (var host in world.Hosts)
        {
            host.Locks.IsWanted = true;
            await ChangeAsync(core, Object.SpecOneofCase.Node, host.Name, found => found.Node.Maintenance = false);
            await core.Operations.SetStandby(new SetStandbyRequest { Node = host.Name }, context);
            await core.Operations.SetLeave(new SetLeaveRequest { Node = host.Name }, context);
        }

        foreach (var resource in ClusterManifest.Resources)
        {
            await ChangeAsync(core, Object.SpecOneofCase.Resource, resource, found =>
            {
                found.Resource.TargetRole = TargetRole.Started;
                found.Resource.ClearManaged();
            });
            await core.Operations.Cleanup(new CleanupRequest { Resource = resource }, context);
        }
    });

    /// <summary>From now on, confirms each blocked resource that has ended where its host cannot show that.</summary>
    public void KeepConfirmingStops() => world.Events.Plan(30_000, () =>
    {
        foreach (var (host, resource) in world.Hosts.SelectMany(_ => ClusterManifest.Resources, ValueTuple.Create))
        {
            if (host.Programs.FootprintOf(resource).NeedsConfirmation
                && host.Core?.Snapshot.Resources.GetValueOrDefault(new(host.Name, resource))
                    is { State: Microkernel.Node.V1.RecordedState.StopFailed })
            {
                world.Harm.Changed();
                Ask($"confirms that {resource} is stopped on {host.Name}", core => core.Operations.Cleanup(
                    new CleanupRequest { Resource = resource, Node = host.Name, ConfirmStopped = true }, Script.Call));
            }
        }

        KeepConfirmingStops();
    });

    /// <summary>Each change of an object counts its generation up, so every core must be at least that far.</summary>
    public void CheckNothingIsLost()
    {
        foreach (var host in world.Hosts.Where(host => host.Core is not null))
        {
            foreach (var ((kind, name), changes) in _acknowledged)
            {
                var kept = host.Core!.Snapshot.Find(kind, name)?.Metadata.Generation - 1;
                SafetyOracle.Check(
                    kept >= changes, "nothing acknowledged is lost",
                    $"{host.Name} has {kept} of {changes} changes of {name}");
            }
        }
    }

    private void SetLeave(SimulatedHost host, bool leave)
    {
        host.Locks.IsWanted = !leave;
        Ask(
            leave ? $"has {host.Name} leave" : $"has {host.Name} join again",
            core => core.Operations.SetLeave(
                new SetLeaveRequest { Node = host.Name, Leave = leave, Force = true }, Script.Call));
    }

    private async Task ChangeAsync(SimulatedCore core, Object.SpecOneofCase kind, string name, Action<Object> change)
    {
        var found = core.Snapshot.Find(kind, name)?.Clone()
            ?? throw new RpcException(new Status(StatusCode.NotFound, name));
        change(found);
        found.Metadata.Revision = 0;
        var applied = await core.Get<ObjectWriter>()
            .ApplyAsync(new() { Objects = { found }, Force = true }, audit: null, core.Process.Ended);
        if (applied.Revision > 0)
        {
            _acknowledged[(kind, name)] = _acknowledged.GetValueOrDefault((kind, name)) + 1;
        }
    }

    /// <summary>Asks the core of some host; what it refuses is told, and the operator lives with it.</summary>
    private void Ask(string what, Func<SimulatedCore, Task> ask)
    {
        var cores = world.Hosts.Select(host => host.Core).OfType<SimulatedCore>().ToList();
        if (cores.Count == 0)
        {
            return;
        }

        var core = cores[world.Random.Next(cores.Count)];
        core.Process.Do(() => _ = AskAsync());

        async Task AskAsync()
        {
            world.Tell("operator", what);
            try
            {
                await ask(core);
            }
            catch (Exception e)
                when (e is RpcException or Microkernel.Store.StoreException or OperationCanceledException)
            {
                world.Tell("operator", $"{what}: {e.Message}");
            }
        }
    }
}
