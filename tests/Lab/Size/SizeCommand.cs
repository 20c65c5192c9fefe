using System.CommandLine;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Size;

/// <summary><c>lab size</c>: what a large cluster costs, and how fast it recovers.</summary>
internal static class SizeCommand
{
    public static Command Create()
    {
        var nodes = new Option<int>("--nodes")
        {
            Description = $"Hosts, 8 to 64. Recoveries are timed on up to {SizeTrial.TimedHostsMax}.",
            DefaultValueFactory = _ => SizeTrial.TimedHostsMax,
        };
        var resources = new Option<int>("--resources")
        {
            Description = "Resources, at least one for each host.",
            DefaultValueFactory = parsed => 10 * parsed.GetValue(nodes),
        };
        var agent = new Option<string>("--agent")
        {
            Description = "ocf:lab:light, or ocf:pacemaker:Dummy.",
            DefaultValueFactory = _ => "ocf:lab:light",
        };
        var command = new Command("size", "Measures a large cluster: start, rest, a lost host and a lost leader.")
        {
            nodes, resources, agent,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var (hosts, count) = (parsed.GetValue(nodes), parsed.GetValue(resources));
            var obstacle = hosts is < 8 or > 64 ? $"--nodes: {hosts}: expected 8 to 64"
                : count < hosts ? $"--resources: {count}: expected at least {hosts}"
                : await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing();
            if (obstacle is not null)
            {
                await Console.Error.WriteLineAsync(obstacle, CancellationToken.None);
                return 1;
            }

            var baseline = await SizeBaseline.MeasureAsync(hosts, count, parsed.GetValue(agent)!, cancellationToken);
            await using var lab = await Lab.StartAsync(
                new LabOptions { Topology = Benchmarked.Topology(hosts), KeepDirectory = true }, cancellationToken);
            var cluster = Benchmarked.Install(lab, cancellationToken);
            using var trial = new SizeTrial(cluster, count, parsed.GetValue(agent)!, baseline);
            await trial.RunAsync(cancellationToken);
            lab.KeepDirectory = trial.Missed.Count > 0;
            foreach (var missed in trial.Missed)
            {
                await Console.Error.WriteLineAsync(
                    $"Missed: {missed}. The logs are in {lab.Directory}.", CancellationToken.None);
            }

            return trial.Missed.Count > 0 ? 1 : 0;
        });
        return command;
    }
}
