using System.CommandLine;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Load;

/// <summary><c>lab load</c>: a cluster on busy hosts.</summary>
internal static class LoadCommand
{
    public static Command Create()
    {
        var phases = new Option<string>("--phases")
        {
            Description =
                "Letters of the phases: (a) busy loops, (b) resources applied at once, (c) all restarted, (d) a disk whose "
                    + "sync takes 0.5 s now and then, (e) a core restarted on a busy machine, (f) a host killed on a busy machine.",
            DefaultValueFactory = _ => "abcdef",
        };
        var resources = new Option<int>("--resources")
        {
            Description = "How many are applied at once.",
            DefaultValueFactory = _ => new LoadOptions().Resources,
        };
        var minutes = new Option<double>("--minutes")
        {
            Description = "How long the busy loops run.",
            DefaultValueFactory = _ => new LoadOptions().BusyTime.TotalMinutes,
        };
        var loops = new Option<int>("--loops-per-core")
        {
            Description = "Busy loops for each core.",
            DefaultValueFactory = _ => new LoadOptions().LoopsPerCore,
        };
        var patience = new Option<double>("--patience")
        {
            Description = "Minutes until resources that do not run are given up.",
            DefaultValueFactory = _ => new LoadOptions().Patience.TotalMinutes,
        };
        var pacemaker =
            new Option<bool>("--pacemaker") { Description = "Phase (b) on Debian's corosync and Pacemaker, too." };
        var keepLogs =
            new Option<bool>("--keep-logs") { Description = "Keep the logs below artifacts/lab even if all is well." };
        var command = new Command("load", "Keeps the hosts of a cluster busy, and judges whether it stays whole.")
        {
            phases, resources, minutes, loops, patience, pacemaker, keepLogs,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            if (await LabRequirements.MissingAsync() is { } missing
                || (missing = ClusterPrograms.Missing()) is not null)
            {
                await Console.Error.WriteLineAsync(missing, CancellationToken.None);
                return 1;
            }

            var options = new LoadOptions
            {
                Resources = parsed.GetValue(resources),
                BusyTime = TimeSpan.FromMinutes(parsed.GetValue(minutes)),
                LoopsPerCore = parsed.GetValue(loops),
                Patience = TimeSpan.FromMinutes(parsed.GetValue(patience)),
                KeepLogs = parsed.GetValue(keepLogs),
            };
            var run = new LoadRun(options, Console.WriteLine);
            return await run.RunAsync(parsed.GetValue(phases)!, parsed.GetValue(pacemaker), cancellationToken) ? 0 : 1;
        });
        return command;
    }
}
