using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests;

/// <summary>Starts the labs of all tests, and keeps what <see cref="EndChecksAttribute"/> needs of them.</summary>
internal static class TestLab
{
    private static readonly List<HarmLog> Running = [];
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
        var log = new HarmLog(topology.Hosts.Select(host => Path.Combine(lab[host.Name].Home, "log")), lab.Faults);
        Watch(log);
        lab.Ending += (_, _) => Finish(log);
        return lab;
    }

    public static void Watch(HarmLog log) => Running.Add(log);

    /// <summary>Reads a log for the last time, before its files are removed.</summary>
    public static void Finish(HarmLog log)
    {
        Running.Remove(log);
        OfEnded.AddRange(log.ReadNew());
    }

    /// <summary>Returns the harms that have been logged since the last call.</summary>
    public static List<(Harm Harm, string Line)> TakeHarms()
    {
        var harms = OfEnded.Concat(Running.SelectMany(log => log.ReadNew())).ToList();
        OfEnded.Clear();
        return harms;
    }
}
