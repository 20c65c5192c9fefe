using System.CommandLine;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Comparison.Pair;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Load.Subjects;
using Microkernel.EndToEnd.Size;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Comparison;

/// <summary><c>lab compare</c>: what Microkernel and Pacemaker cost from day to day.</summary>
internal static class CompareCommand
{
    private const int PauseRounds = 100;

    /// <summary>After 10 s the heartbeat driver knows how evenly a peer beats, as in any cluster in use.</summary>
    private static readonly TimeSpan Acquaintance = TimeSpan.FromSeconds(10);

    private enum Rows
    {
        All,
        Daily,
        Failover,
        Pauses,
        Pair,
    }

    public static Command Create()
    {
        var rows = new Option<Rows>("--rows")
        {
            Description = "daily: commands, rest and a killed daemon. failover: a lost and a hung host. "
                + "pauses: short cuts and pauses. pair: random faults on two hosts. Default: all except pair.",
        };
        var faults = new Option<int>("--faults")
        {
            Description = "Number of faults for --rows pair, at least 1. The first 8 include every kind.",
            DefaultValueFactory = _ => 40,
        };
        var command = new Command("compare", "Measures Microkernel, and the same on corosync and Pacemaker.")
        {
            rows, faults,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            if ((await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing()
                ?? PacemakerSubject.Missing()) is { } missing)
            {
                await Console.Error.WriteLineAsync(missing, CancellationToken.None);
                return 1;
            }

            if (parsed.GetValue(rows) is Rows.Pair)
            {
                return await PairComparison.RunAsync(parsed.GetValue(faults), cancellationToken);
            }

            var ours = await OfMicrokernelAsync(parsed.GetValue(rows), cancellationToken);
            var theirs = await OfPacemakerAsync(parsed.GetValue(rows), cancellationToken);
            Console.WriteLine("| | Microkernel | corosync and Pacemaker |\n| --- | --- | --- |");
            foreach (var our in ours)
            {
                var their = theirs.Find(figure => figure.Name == our.Name);
                Console.WriteLine($"| {our.Name} | {our.Value} | {their?.Value} |");
            }

            return 0;
        });
        return command;
    }

    private static async Task<List<Figure>> OfMicrokernelAsync(Rows rows, CancellationToken ct) =>
    [
        .. rows is Rows.All or Rows.Daily ? await OfThePackageAsync(ct) : [],
        .. rows is Rows.Daily ? [] : await OfOurFaultsAsync(rows, ct),
    ];

    /// <summary>All that the package <c>microkernel</c> runs, set up as a user does it.</summary>
    private static async Task<List<Figure>> OfThePackageAsync(CancellationToken ct)
    {
        await using var lab = await Lab.StartAsync(
            new LabOptions { Topology = LabTopology.ThreeAlike, KeepDirectory = true }, ct);
        var cluster = Benchmarked.Install(lab, ct);
        await cluster.FormAsync();
        await cluster.ApplyAsync([await File.ReadAllTextAsync(LabPaths.Asset("load-cluster.yaml"), ct)]);
        var mkctl = ClusterPrograms.OnHost(ClusterPrograms.Client);
        var commands = new Commands(
            Status: $"{mkctl} status || [ $? -ge 10 ]",
            Document: """kind: Resource\nmetadata: {name: web}\nspec: {agent: "lsb:httpd", stickiness: %s}\n""",
            Change: $"{mkctl} apply -f /run/change",
            Set: $"{mkctl} set web spec.stickiness=$number");
        var trial = new Trial(cluster.Hosts, commands);
        var figures = await trial.RunAsync(ct);
        await cluster.DeclareAsync(Trial.ManyResources, "ocf:pacemaker:Dummy");
        figures.AddRange(await trial.WithManyAsync(ct));

        lab.KeepDirectory = false;
        return figures;
    }

    private static async Task<List<Figure>> OfOurFaultsAsync(Rows rows, CancellationToken ct)
    {
        var cluster = await MicrokernelSubject.FormAsync(hasOwnDisks: false, ct);
        await using var lab = cluster.Lab;
        Host[] hosts = [.. cluster.Nodes.Values.Select(node => node.Host)];
        Task<V1.GetStatusResponse> FormedAsync() => cluster.WaitUntilFormedAsync(hosts[0].Name, Demo.Scenario.Patience);
        var figures = await OfFaultsAsync(rows, lab, hosts, async () => (await FormedAsync()).Leader, FormedAsync, ct);

        lab.KeepDirectory = false;
        return figures;
    }

    private static async Task<List<Figure>> OfPacemakerAsync(Rows rows, CancellationToken cancellationToken)
    {
        await using var subject = await PacemakerSubject.StartAsync(cancellationToken);
        var commands = new Commands(
            Status: "crm_mon --one-shot",
            Document: """<primitive id="web"><meta_attributes id="meta"><nvpair id="sticky" name="resource-stickiness" value="%s"/>"""
                + "</meta_attributes></primitive>",
            Change: "cibadmin --modify --scope resources --xml-file /run/change",
            Set: "crm_resource --resource web --meta --set-parameter resource-stickiness --parameter-value $number");
        await subject.EnableFencingAsync(cancellationToken);
        var trial = new Trial(subject.Hosts, commands);
        var figures = rows is Rows.All or Rows.Daily ? await trial.RunAsync(cancellationToken) : [];
        figures.AddRange(await OfFaultsAsync(
            rows, subject.Lab, subject.Hosts, () => subject.LeaderAsync(cancellationToken),
            () => subject.WaitUntilFormedAsync(cancellationToken), cancellationToken));

        if (rows is Rows.All or Rows.Daily)
        {
            await subject.ApplyAsync(Trial.ManyResources, generation: 1, cancellationToken);
            figures.AddRange(await trial.WithManyAsync(cancellationToken));
        }

        subject.Lab.KeepDirectory = false;
        return figures;
    }

    private static async Task<List<Figure>> OfFaultsAsync(
        Rows rows, Lab lab, IReadOnlyList<Host> hosts, Func<Task<string>> leader, Func<Task> waitUntilFormed,
        CancellationToken ct)
    {
        var figures = new List<Figure>();
        if (rows is Rows.All or Rows.Failover)
        {
            var loss = new HostLoss(lab, waitUntilFormed);
            figures.AddRange(await loss.RunAsync(Acquaintance, ct));
            figures.Add(await loss.HangAsync(Acquaintance, ct));
        }

        if (rows is Rows.All or Rows.Pauses)
        {
            figures.Add(await new Pauses(lab, hosts, leader, waitUntilFormed).RunAsync(PauseRounds, ct));
        }

        return figures;
    }
}
