using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests;

/// <summary>Starts the labs of all tests, and keeps what <see cref="EndChecksAttribute"/> needs of them.</summary>
internal static class TestLab
{
    private static readonly List<IHarmSource> Running = [];
    private static readonly List<(Harm Harm, string Line)> OfEnded = [];

    public static async Task<Lab> StartAsync(LabTopology topology)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var machines = topology.Hosts.Count(host => host.Machine is not null);
        var hasSystemd = topology.Hosts.Any(host => host.HasSystemd);
        var missing = await LabRequirements.MissingAsync()
            ?? (hasSystemd ? ClusterPrograms.Missing() ?? SystemdImage.Missing() : null)
            ?? (machines > 0 ? MachineRequirements.Missing(machines) : null);
        Assert.SkipWhen(missing is not null, missing ?? "");
        if (hasSystemd)
        {
            await SystemdImage.PrepareAsync(topology, cancellation);
        }
        else if (machines > 0)
        {
            await MachineImage.PrepareAsync(cancellation);
        }

        var lab = await Lab.StartAsync(new LabOptions { Topology = topology }, cancellation);
        Watch(lab);
        return lab;
    }

    /// <summary>Watches a lab's hosts and their logs from now on.</summary>
    public static void Watch(Lab lab)
    {
        var log = new HarmLog(lab.Topology.Hosts.Select(host => Path.Combine(lab[host.Name].Home, "log")), lab.Faults);
        var hosts = new LabWatch(lab);
        // A lab that was left running has the lines of earlier runs.
        log.ReadNew();
        Running.AddRange(log, hosts);
        lab.Ending += (_, _) =>
        {
            hosts.Dispose();
            Finish(hosts);
            Finish(log);
        };
    }

    public static void Watch(HarmLog log) => Running.Add(log);

    /// <summary>Reads a source for the last time, before its files are removed.</summary>
    public static void Finish(IHarmSource source)
    {
        Running.Remove(source);
        OfEnded.AddRange(source.ReadNew());
    }

    /// <summary>Returns the harms that have happened since the last call.</summary>
    public static List<(Harm Harm, string Line)> TakeHarms()
    {
        var harms = OfEnded.Concat(Running.SelectMany(source => source.ReadNew())).ToList();
        OfEnded.Clear();
        return harms;
    }
}
