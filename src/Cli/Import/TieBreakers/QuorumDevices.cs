using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.TieBreakers;

/// <summary>Reads the quorum disk of cman (qdisk(5)) and the quorum device of corosync (corosync-qdevice(8)).</summary>
internal static class QuorumDevices
{
    private const string OnlyPings = "an arbiter prefers the node that reaches an address, and runs no other heuristic";

    public static void ReadDisk(SourceElement cluster, ImportContext context)
    {
        foreach (var quorumd in cluster.TakeChildren("quorumd"))
        {
            var found = new TieBreaker(quorumd) { Disk = quorumd.Find("device")?.Value };
            foreach (var heuristic in quorumd.Children.Where(child => child.Name == "heuristic"))
            {
                if (!found.TakePing(heuristic.Find("program")?.Value ?? string.Empty))
                {
                    context.Say(NoCounterpart, heuristic, OnlyPings);
                }
            }

            quorumd.TakeWhole();
            context.TieBreakers.Add(found);
        }
    }

    public static void ReadDevice(SourceElement quorum, ImportContext context)
    {
        foreach (var device in quorum.TakeChildren("device"))
        {
            var found = new TieBreaker(device)
            {
                Server = device.Children.FirstOrDefault(child => child.Name == "net")?.Find("host")?.Value,
            };
            foreach (var command in device.Children.Where(child => child.Name == "heuristics")
                .SelectMany(child => child.Attributes)
                .Where(attribute => attribute.Key.StartsWith("exec_", StringComparison.Ordinal)))
            {
                if (!found.TakePing(command.Value))
                {
                    context.Say(NoCounterpart, command, OnlyPings);
                }
            }

            device.TakeWhole();
            context.TieBreakers.Add(found);
        }
    }
}
