using Microkernel.Api.Objects;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// A cluster in which nothing breaks. First only daemons are restarted and replaced, which must stop nothing. Then an
/// operator works besides, without waiting for what was asked before, which must fence nobody.
/// </summary>
internal sealed class PlannedWork(Script script)
{
    private const int QuietMs = 40_000;

    private static readonly string[][] Stacks =
    [
        ["shop", "address", "disk", "web"],
        ["database", "application", "database-first", "application-there"],
        [ClusterManifest.Replica, "guest", "promoted-first", "guest-there"],
    ];

    private readonly ClusterWorld _world = script.World;
    private readonly Random _random = script.World.Random;
    private bool _hasEnded;

    public void Play(int workMs)
    {
        script.Rest();
        Restart();
        Repeat(QuietMs, Check);
        _world.Harm.Changed();
        _world.Moods.LongPercent = _world.Has(Hazards.SlowAgents) ? 50 : 0;
        Repeat(workMs, Work);
        _hasEnded = true;
        _world.Moods.Mend();
    }

    /// <summary>Deletes objects of the manifest by their names.</summary>
    public static void Delete(Script script, params string[] names) =>
        script.Insist($"deletes {string.Join(", ", names)}", async core =>
        {
            var left = core.Snapshot.Objects.Values.Where(found => names.Contains(found.Name()))
                .Select(found => found.Reference()).ToList();
            await core.Get<ObjectWriter>().DeleteAsync(left, dryRun: false, audit: null, core.Process.Ended);
        });

    /// <summary>In maintenance, moves what runs by itself to another host by hand.</summary>
    public static void MoveByHand(Script script)
    {
        var hosts = script.World.Hosts;
        script.Change(Kind.Cluster, "cluster", found => found.Cluster.Maintenance = true);
        script.Wait(5);
        script.Within(400, () => hosts.All(host => host.Programs.IsIdle)
            && script.World.NowMs - script.World.Truth.LastOrderMs > 3000);
        if (hosts.FirstOrDefault(host => host.Active.Contains("mail")) is { } from)
        {
            script.World.Truth.Moved(from, hosts.First(host => host != from && !host.IsWitness), "mail");
        }

        script.Wait(script.World.Random.Next(12));
        script.Change(Kind.Cluster, "cluster", found => found.Cluster.Maintenance = false);
    }

    /// <summary>
    /// Deletes what runs by itself, starts it by hand on some host, and declares it again; returns that host.
    /// </summary>
    public static SimulatedHost Adopt(Script script)
    {
        var world = script.World;
        Delete(script, "mail");
        script.Within(400, () => world.Hosts.All(host =>
            !host.Active.Contains("mail") && host.Programs.Of("mail") is null
            && host.Core?.Snapshot.DeclarationOf("mail") is null));
        var hosts = world.Hosts.Where(host => !host.IsWitness).ToList();
        var host = hosts[world.Random.Next(hosts.Count)];
        host.StartedWith["mail"] = "";
        world.Truth.Started(host, "mail");
        Declare(script, "mail");
        return host;
    }

    private static void Declare(Script script, params string[] names) =>
        script.Insist("declares them again", core => core.Get<ObjectWriter>().ApplyAsync(
            new() { Objects = { ClusterManifest.Of(script.World).Where(found => names.Contains(found.Name())) } },
            audit: null, core.Process.Ended));

    private void Repeat(int ms, Action act)
    {
        for (var until = _world.NowMs + ms; _world.NowMs < until; script.Wait(_random.Next(15)))
        {
            act();
        }
    }

    /// <summary>One daemon at a time, each when the one before is back.</summary>
    private void Restart() => _world.Events.Plan(10_000 + _random.Next(10_000), () =>
    {
        if (_hasEnded)
        {
            return;
        }

        var host = _world.Hosts[_random.Next(_world.Hosts.Count)];
        Action[] restarts =
            [host.KillCore, host.KillCore, () => host.KillDriver(), host.UpgradeDriver, () => SetClock(host)];
        restarts[_random.Next(restarts.Length)]();
        Restart();
    });

    private void SetClock(SimulatedHost host) => host.ClockOffset += TimeSpan.FromMinutes(_random.Next(-120, 120));

    private void Check()
    {
        var resource = Resource();
        switch (_random.Next(4))
        {
            case 0:
                script.Insist("refreshes all", core => core.Operations.Refresh(new RefreshRequest(), Script.Call));
                break;
            case 1:
                script.Insist($"cleans up {resource}", core => core.Operations.Cleanup(
                    new CleanupRequest { Resource = resource }, Script.Call));
                break;
            case 2:
                Toggle(Kind.Cluster, "cluster", (found, on) => found.Cluster.Maintenance = on);
                break;
            default:
                Toggle(Kind.Resource, resource, (found, on) => found.Resource.Maintenance = on);
                break;
        }
    }

    private void Work()
    {
        var (resource, node) = (Resource(), _world.Hosts[_random.Next(_world.Hosts.Count)].Name);
        switch (_random.Next(8))
        {
            case 0:
                Toggle(Kind.Node, node, (found, on) => found.Node.Standby = on);
                break;
            case 1:
                Toggle(Kind.Resource, resource, (found, on) => found.Resource.TargetRole = on
                    ? TargetRole.Stopped
                    : TargetRole.Started);
                break;
            case 2:
                script.Change(
                    Kind.Resource, resource, found => found.Resource.Parameters["value"] = $"{_random.Next(1000)}");
                break;
            case 3:
                var stack = Stacks[_random.Next(Stacks.Length)];
                Delete(script, stack);
                script.Wait(_random.Next(30));
                Declare(script, stack);
                break;
            case 4:
                MoveByHand(script);
                break;
            case 5:
                _world.Operator.Move(resource, node);
                break;
            case 6:
                Adopt(script);
                break;
            default:
                Check();
                break;
        }
    }

    private void Toggle(Kind kind, string name, Action<Microkernel.V1.Object, bool> set)
    {
        script.Change(kind, name, found => set(found, true), force: kind == Kind.Resource);
        script.Wait(_random.Next(15));
        script.Change(kind, name, found => set(found, false));
    }

    private string Resource() => ClusterManifest.Resources[_random.Next(ClusterManifest.Resources.Count)];
}
