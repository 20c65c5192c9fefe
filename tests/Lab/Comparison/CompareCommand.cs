using System.CommandLine;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Load.Subjects;

namespace Microkernel.EndToEnd.Comparison;

/// <summary><c>lab compare</c>: what Microkernel and Pacemaker cost from day to day.</summary>
internal static class CompareCommand
{
    // Debian's default of 3 s would notice a lost host much later than our heartbeats do.
    private const int TokenMs = 1000;

    private const string FastHeartbeats = """
        kind: Cluster
        metadata: { name: cluster }
        spec: { heartbeatInterval: 25ms, heartbeatTimeout: 100ms }
        """;

    /// <summary>After 10 s the heartbeat driver knows how evenly a peer beats, as in any cluster in use.</summary>
    private static readonly TimeSpan Acquaintance = TimeSpan.FromSeconds(10), Settling = TimeSpan.FromSeconds(3);

    private enum Rows
    {
        All,
        Daily,
        Failover,
    }

    public static Command Create()
    {
        var rows = new Option<Rows>("--rows")
        {
            Description = "daily: commands, rest and a killed daemon. failover: a lost host. Default: all.",
        };
        var command = new Command("compare", "Measures Microkernel, and the same on corosync and Pacemaker.") { rows };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            if ((await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing()
                ?? PacemakerSubject.Missing()) is { } missing)
            {
                await Console.Error.WriteLineAsync(missing);
                return 1;
            }

            var ours = await OfMicrokernelAsync(parsed.GetValue(rows), cancellationToken);
            var theirs = await OfPacemakerAsync(parsed.GetValue(rows), cancellationToken);
            Console.WriteLine($"| | Microkernel | corosync and Pacemaker, `token: {TokenMs}` |\n| --- | --- | --- |");
            foreach (var our in ours)
            {
                var their = theirs.Find(figure => figure.Name == our.Name);
                Console.WriteLine($"| {our.Name} | {our.Value} | {their?.Value} |");
            }

            return 0;
        });
        return command;
    }

    private static async Task<List<Figure>> OfMicrokernelAsync(Rows rows, CancellationToken cancellationToken)
    {
        var cluster = await MicrokernelSubject.FormAsync(hasOwnDisks: false, cancellationToken);
        await using var lab = cluster.Lab;
        var mkctl = ClusterPrograms.OnHost(ClusterPrograms.Client);
        var commands = new Commands(
            Status: $"{mkctl} status || [ $? -ge 10 ]",
            Document: """kind: Resource\nmetadata: {name: web}\nspec: {agent: "lsb:httpd", stickiness: %s}\n""",
            Change: $"{mkctl} apply -f /run/change");
        var trial = new Trial([.. cluster.Nodes.Values.Select(node => node.Host)], commands);
        var figures = rows == Rows.Failover ? [] : await trial.RunAsync(cancellationToken);
        if (rows != Rows.Daily)
        {
            var first = cluster.Nodes.Values.First();
            var loss = new HostLoss(lab, () => cluster.WaitUntilFormedAsync(first.Name, Demo.Scenario.Patience));
            figures.AddRange(await loss.RunAsync("", Acquaintance, cancellationToken));
            await cluster.WaitUntilFormedAsync(first.Name, Demo.Scenario.Patience);
            await File.WriteAllTextAsync(
                Path.Combine(lab.Directory, "shared", "fast.yaml"), FastHeartbeats, cancellationToken);
            (await first.MkctlAsync("apply", "-f", "/run/lab/fast.yaml")).EnsureSuccess();
            figures.AddRange(await loss.RunAsync(", with fast heartbeats", Settling, cancellationToken));
        }

        lab.KeepDirectory = false;
        return figures;
    }

    private static async Task<List<Figure>> OfPacemakerAsync(Rows rows, CancellationToken cancellationToken)
    {
        await using var subject = await PacemakerSubject.StartAsync(TokenMs, cancellationToken);
        var commands = new Commands(
            Status: "crm_mon --one-shot",
            Document: """<primitive id="web"><meta_attributes id="meta"><nvpair id="sticky" name="resource-stickiness" value="%s"/>"""
                + "</meta_attributes></primitive>",
            Change: "cibadmin --modify --scope resources --xml-file /run/change");
        var figures = rows == Rows.Failover ? [] : await new Trial(subject.Hosts, commands).RunAsync(cancellationToken);
        if (rows != Rows.Daily)
        {
            var loss = new HostLoss(subject.Lab, () => subject.WaitUntilFormedAsync(cancellationToken));
            figures.AddRange(await loss.RunAsync("", Settling, cancellationToken));
        }

        subject.Lab.KeepDirectory = false;
        return figures;
    }
}
