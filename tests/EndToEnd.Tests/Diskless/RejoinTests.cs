using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Diskless;

/// <summary>Nodes that come back with their keys and an empty data directory, as after a new disk.</summary>
[Expects(Harm.Fencing)]
public sealed class RejoinTests : ClusterTest
{
    [Fact]
    public async Task Node_WithANewDisk_WaitsForTheProofAndVotesAgainAlsoWhenTheOldDiskReturns()
    {
        await using var running = await StartClusterAsync();
        await using var client = await StartPatientClientAsync(running.Lab);
        var node = running[running.Passive];
        var (disk, old) = (Path.Combine(node.Host.Home, "disk"), Path.Combine(node.Host.Home, "old"));
        (await running.Observer.MkctlAsync("set", "cluster", "fencingEnabled=false")).EnsureSuccess();

        await WhileOffAsync(node, () => Replace(disk, old));

        var waiting = await running.WaitForAsync(
            status => status.Problems.Any(problem => problem.Code == "MK-DATA-DIRECTORY"), "the cause in the status");
        Assert.Contains(waiting.Problems, problem => problem.Message.EndsWith(
            "empty data directory, and waits to rejoin: its previous instance is not verified off.",
            StringComparison.Ordinal));
        Assert.Null(MemberOf(node));
        await running.WaitForAsync(status => StateOf(status, node) == NodeState.Unclean, "the former self lost");
        (await running.Observer.MkctlAsync("fence", "confirm", node.Name, "--i-know-it-is-off")).EnsureSuccess();
        await VotesAsync(running, node, rejoins: 1, voters: 3);

        (await running.Observer.MkctlAsync("set", "cluster", "fencingEnabled=true")).EnsureSuccess();
        await WhileOffAsync(node, () =>
        {
            Directory.Delete(disk, recursive: true);
            Directory.Move(old, disk);
        }, () => running.WaitForAsync(status => StateOf(status, node) == NodeState.Offline, "the node fenced"));

        await VotesAsync(running, node, rejoins: 2, voters: 3);
        Assert.True(Directory.Exists(Path.Combine(disk, "raft.replaced")));
        Assert.All(client.Seen(), answer => Assert.True(answer.IsGood, answer.ToLine()));
    }

    /// <summary>Its settings name it as a founder, and no file says that it has been a member.</summary>
    [Fact]
    public async Task OneOfTwo_InstalledAgainWithItsKeys_RejoinsUnlessBothWereOff()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await TestCluster.StartAsync(lab, new WebStack());
        var node = cluster["vapp2"];

        // The fence device turns it on again.
        await node.Core.KillAsync(Cancellation);
        Directory.Delete(Path.Combine(node.Host.Home, "disk", "raft"), recursive: true);
        File.Delete(Path.Combine(node.Host.Home, "pki", "members"));
        await node.Host.KillAsync(Cancellation);

        await VotesAsync(cluster, node, rejoins: 1, voters: 2);

        var other = cluster["vapp1"];
        await Task.WhenAll(cluster.Nodes.Keys.Select(name => lab.Bmc.TurnOffAsync(name, Cancellation)));
        Directory.Delete(Path.Combine(node.Host.Home, "disk", "raft"), recursive: true);
        await lab.TurnOnAsync(Cancellation);
        await cluster.WaitForAsync(
            other.Name,
            status => !status.Quorate && status.Problems.Any(problem => problem.Code == "MK-DATA-DIRECTORY"),
            "no quorum, and the cause", Patience);
        await lab.Bmc.TurnOffAsync(node.Name, Cancellation);
        (await other.MkctlAsync("recover", "--i-know-the-others-are-off")).EnsureSuccess();
        await node.Host.TurnOnAsync(Cancellation);

        await VotesAsync(cluster, node, rejoins: 2, voters: 2);
    }

    private static NodeState StateOf(GetStatusResponse status, ClusterNode node) =>
        status.Nodes.Single(one => one.Name == node.Name).State;

    private static string? MemberOf(ClusterNode node) =>
        Path.Combine(node.Host.Home, "disk", "member.yaml") is var file && File.Exists(file)
            ? File.ReadAllText(file)
            : null;

    private static void Replace(string disk, string old)
    {
        Directory.Move(disk, old);
        Directory.CreateDirectory(disk);
    }

    private static async Task WhileOffAsync(ClusterNode node, Action change, Func<Task>? wait = null)
    {
        await node.Host.Bmc.TurnOffAsync(node.Name, Cancellation);
        change();
        await (wait?.Invoke() ?? Task.CompletedTask);
        await node.Host.TurnOnAsync(Cancellation);
    }

    private static async Task VotesAsync(Cluster cluster, ClusterNode node, int rejoins, int voters)
    {
        var member = $"{node.Name}={(100 * rejoins) + node.Host.Spec.Number}@";
        await Eventually.TrueAsync(
            () => MemberOf(node)?.Contains(member, StringComparison.Ordinal) == true, $"it to be {member}", 120);
        var status = await cluster.WaitForAsync(
            node.Name,
            status => status.Quorate && status.Voters == voters && StateOf(status, node) == NodeState.Online
                && status.Problems.All(problem => problem.Code != "MK-DATA-DIRECTORY"),
            "it is online and votes", Patience);
        Assert.Equal((uint)node.Host.Spec.Number, status.Nodes.Single(one => one.Name == node.Name).Id);
    }
}
