using Microkernel.Driver.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster.Administration;

/// <summary>The faults of an administered world. Those that last end only with a repair.</summary>
internal sealed class Mishaps(Site site)
{
    public string Strike(Random random)
    {
        var host = random.Pick(site.Hosts);
        var world = site.World;
        site.Disturbed();
        switch (random.Next(10))
        {
            case 0 or 1:
                Script.Break(host);
                return $"{host.Name} breaks";
            case 2:
                world.Moods.Power = PowerMood.Refuses;
                Script.Break(host);
                return $"{host.Name} breaks with the fence device";
            case 3:
                site.Script.Isolate(host);
                return $"{host.Name} is cut off";
            case 4:
                host.KillCore();
                return $"the core of {host.Name} is killed";
            case 5:
                host.IsCoreBroken = random.OneIn(2);
                host.StopCore();
                return $"the core of {host.Name} is {(host.IsCoreBroken ? "stopped" : "restarted")}";
            case 6 when world.Has(Hazards.SeparateDrivers) && random.OneIn(2):
                host.BreakDriver(DriverKind.Agents);
                // Long enough for the core to give it up.
                site.Wait(random.OneIn(2) ? 60_000 : 0);
                return $"the driver of {host.Name} ends for good";
            case 6:
                host.KillDriver();
                return $"the driver of {host.Name} is killed";
            case 7:
                host.Pause(random.Next(4000));
                return $"{host.Name} stands still";
            case 8 when random.PickOrNone(site.Services.Copies) is { } copy:
                site.Services.End(copy);
                return $"{copy} dies";
            default:
                var action = random.Pick(
                    ResourceAction.Start, ResourceAction.Stop, ResourceAction.Monitor, ResourceAction.MigrateTo);
                world.Agents!.Failures.Add((host, action));
                return $"the next {action} on {host.Name} fails";
        }
    }

    public string Repair()
    {
        site.World.Moods.Mend();
        site.World.Agents!.Failures.Clear();
        site.Script.Heal();
        foreach (var host in site.Hosts.Where(host => host.BrokenDriver is not null))
        {
            site.Disturbed();
            host.BreakDriver(null);
        }
        // A core that was told to stop a moment ago still works.
        foreach (var host in site.Hosts)
        {
            host.IsCoreBroken = false;
        }
        foreach (var host in site.Hosts.Where(host => !Site.Works(host)))
        {
            site.Disturbed();
            host.IsBroken = false;
            if (host.HasPower)
            {
                host.After(0, host.StartCore);
            }
            host.PowerOn();
        }
        return "all is repaired";
    }
}
