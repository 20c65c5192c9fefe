using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Processes;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>
/// The disaster of docs/operator-guide/repair.md: every node has lost its log, and there is a backup.
/// </summary>
[Expects(Harm.Fencing)]
public sealed class RestoreTests : ClusterTest
{
    private const string Backup = "/run/lab/vmcluster.mkb";

    [Fact]
    public async Task AllLogsLost_RestoredFromBackup_ServiceIsWhereItWas()
    {
        await using var running = await StartClusterAsync();
        var observer = running.Observer;
        var made = (await observer.MkctlAsync("backup", Backup)).EnsureSuccess();
        Assert.Contains("checked", made.Output, StringComparison.Ordinal);
        (await observer.MkctlAsync("standby", running.Passive)).EnsureSuccess();

        await Restoration.RunAsync(running, Backup, ClusterPrograms.OnHost(ClusterPrograms.Core), Cancellation);

        // What was done after the backup is gone; what it holds is there, and the service with it.
        var status = await running.WaitForAsync(
            s => s.Quorate && Scenario.ActiveNode(s) == running.Active
                && s.Nodes.All(n => n is { State: NodeState.Online, Standby: false }),
            "the service where it was, and all nodes online, none on standby");
        Assert.True(status.Term > 1_000_000_000, "terms go on above all old ones");
    }

    [Fact]
    public async Task OldMajority_BootsAfterItWasRemoved_StartsAndFencesNothing()
    {
        await using var running = await StartClusterAsync();
        var survivor = running[running.Active];
        ClusterNode[] lost = [running[running.Passive], running.Observer];
        var server = await running.WebServerAsync(survivor.Name);
        await MkctlAsync("backup", Backup);
        await Task.WhenAll(lost.Select(node => node.Host.KillAsync(Cancellation)));
        await survivor.Core.KillAsync(Cancellation);
        var self = File.ReadLines($"{survivor.Host.Home}/pki/members")
            .Single(member => member.StartsWith(survivor.Name, StringComparison.Ordinal));
        await MkctlAsync(
            "restore", Backup, "--hold", "--member", self, "--config", "/run/host/microkerneld.yaml",
            "--microkerneld", ClusterPrograms.OnHost(ClusterPrograms.Core));
        await survivor.Core.StartAsync(Cancellation);
        await WaitForAsync(status => status.Quorate, "a quorum of one");
        var review = await survivor.MkctlAsync(
            "resume", "--dry-run", "--without", running.Passive, "--without", running.Observer.Name);
        Assert.Matches($"fence +- +{running.Passive}", review.EnsureSuccess().Output);
        Assert.DoesNotMatch($"fence +- +{running.Observer.Name}", review.Output);
        await WaitForAsync(status => status.Nodes.Any(node => node.State == NodeState.Unclean), "the lost host");
        await MkctlAsync("fence", "confirm", running.Passive, "--i-know-it-is-off");
        await MkctlAsync("resume", "--without", running.Observer.Name, "--yes");
        foreach (var node in lost)
        {
            await MkctlAsync("node", "remove", node.Name, "--with-references", "--yes");
        }

        await Task.WhenAll(lost.Select(node => node.Host.TurnOnAsync(Cancellation)));

        await Eventually.TrueAsync(
            () => lost.All(node => File.ReadAllText(node.Core.Log).Contains("is superseded", StringComparison.Ordinal)),
            "both cores wait");
        await WaitForAsync(status => status.Problems.Any(problem => problem.Code == "MK-SUPERSEDED"), "their report");
        Assert.Equal(server, await running.WebServerAsync(survivor.Name));
        Assert.NotEqual(0, (await lost[0].Host.ExecuteAsync(["pidof", "apache2"], null, Cancellation)).ExitCode);

        async Task MkctlAsync(params string[] arguments) => (await survivor.MkctlAsync(arguments)).EnsureSuccess();

        Task WaitForAsync(Func<GetStatusResponse, bool> fits, string expected) =>
            running.WaitForAsync(survivor.Name, fits, expected, Patience);
    }

    [Fact]
    public async Task Backup_FromBeforeTheCaWasReplaced_IsRefusedUntilTheOldKeysAreBack()
    {
        await using var running = await StartClusterAsync();
        var core = ClusterPrograms.OnHost(ClusterPrograms.Core);
        (await running.Observer.MkctlAsync("backup", Backup)).EnsureSuccess();
        await OnEachNodeAsync("cp -a /run/host/pki /run/host/pki.saved");
        (await running.Observer.MkctlAsync("cert", "rotate-ca")).EnsureSuccess();
        await Eventually.TrueAsync(
            async () => (await running.Observer.MkctlAsync("cert", "rotate-ca", "--finish")).ExitCode == 0,
            "every node has a certificate from the new CA");

        var refusal = await Assert.ThrowsAsync<CommandFailedException>(
            () => Restoration.RunAsync(running, Backup, core, Cancellation));
        Assert.Contains("a CA that the backup does not trust", refusal.Message, StringComparison.Ordinal);

        await OnEachNodeAsync("cp -a /run/host/pki.saved/. /run/host/pki");
        await Restoration.RestoreAndStartAsync(running, Backup, core, Cancellation);
        await running.WaitUntilFormedAsync(Scenario.Observer, Patience);

        Task OnEachNodeAsync(string command) => Task.WhenAll(running.Nodes.Values.Select(async node =>
            (await node.Host.ExecuteAsync(command.Split(' '), null, Cancellation)).EnsureSuccess()));
    }
}
