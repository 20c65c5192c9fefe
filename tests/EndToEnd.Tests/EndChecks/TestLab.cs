using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests;

/// <summary>Starts the labs of all tests, and keeps what <see cref="EndChecksAttribute"/> needs of them.</summary>
internal static class TestLab
{
    private static readonly List<HarmLog> Running = [];
    private static readonly List<(Harm Harm, string Line)> OfEnded = [];

    public static async Task<Lab> StartAsync(LabTopology topology)
    {
        var lab = await Lab.StartAsync(new LabOptions { Topology = topology }, TestContext.Current.CancellationToken);
        var log = new HarmLog(topology.Hosts.Select(host => Path.Combine(lab[host.Name].Home, "log")), lab.Faults);
        Running.Add(log);
        lab.Ending += (_, _) =>
        {
            Running.Remove(log);
            OfEnded.AddRange(log.ReadNew());
        };
        return lab;
    }

    /// <summary>Returns the harms that have been logged since the last call.</summary>
    public static List<(Harm Harm, string Line)> TakeHarms()
    {
        var harms = OfEnded.Concat(Running.SelectMany(log => log.ReadNew())).ToList();
        OfEnded.Clear();
        return harms;
    }
}
