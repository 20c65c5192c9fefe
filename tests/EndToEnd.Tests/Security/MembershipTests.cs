using System.Text.RegularExpressions;

namespace Microkernel.Security.Tests.Cluster;

/// <summary>What changes who belongs to the cluster, on a cluster of its own.</summary>
public sealed partial class MembershipTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Cluster_AuthorityChangedNodeLeavesAndReturns_GoesOn()
    {
        await using var cluster = new SecureCluster();
        await cluster.InitializeAsync();

        await cluster.IssueAsync("bob", "admin");
        (await cluster.AsAdminAsync("cert", "rotate-ca")).Succeeded();
        var tooEarly = await cluster.AsAdminAsync("cert", "rotate-ca");
        Assert.Equal(4, tooEarly.ExitCode);
        await Eventually.TrueAsync(
            async () => (await cluster.AsAdminAsync("cert", "rotate-ca", "--finish")).Error.Contains(
                "lock you out", StringComparison.Ordinal),
            "every node has a certificate of the new authority, without a restart, and only the caller has not");
        (await cluster.AsAdminAsync("cert", "renew")).Succeeded();
        (await cluster.AsAsync("bob", cluster.Nodes[1], "cert", "renew")).Succeeded();
        (await cluster.AsAdminAsync("cert", "rotate-ca", "--finish")).Succeeded();
        (await cluster.AsAsync("bob", cluster.First, "get", "node")).Succeeded();
        var authorities = (await cluster.AsAdminAsync("cert", "list")).Succeeded().Output.Split('\n')
            .Where(line => line.StartsWith("authority", StringComparison.Ordinal));
        Assert.Single(authorities);

        (await cluster.AsAdminAsync("leave", "n2")).Succeeded();
        await Eventually.TrueAsync(
            async () => (await cluster.StatusAsync(cluster.First))
                .Contains("2 of 2 nodes online", StringComparison.Ordinal),
            "two nodes");
        cluster.Nodes[1].Dispose();
        await cluster.JoinAsync("n4");
        await Eventually.TrueAsync(
            async () => (await cluster.StatusAsync(cluster.First))
                .Contains("(2 of 3 votes needed), 3 of 3 nodes online", StringComparison.Ordinal),
            "three votes again");
        await Eventually.TrueAsync(
            async () => (await cluster.StatusAsync(cluster.Nodes[3]))
                .Contains("Quorum   yes", StringComparison.Ordinal),
            "the new node sees a quorum");
    }

    [Fact]
    public async Task Node_ThatIsGone_IsReplacedByAMachineThatGetsItsPlace()
    {
        await using var cluster = new SecureCluster();
        await cluster.InitializeAsync();
        await DeclareRackAsync(cluster, "n2");
        (await cluster.AsAdminAsync("node", "down", "n2", "--wait")).Succeeded();
        cluster.Nodes[1].Dispose();

        await JoinAsInvitedAsync(
            cluster, "n2", "node", "replace", "n2", "--keep", Path.Combine(cluster.Directory, "kept.yaml"));

        Assert.True(await HasRackAsync(cluster, "n2"));
        Assert.Contains(
            "(2 of 3 votes needed), 3 of 3 nodes online", await cluster.StatusAsync(cluster.First),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Node_Renamed_JoinsAgainWithAllThatNamesIt()
    {
        await using var cluster = new SecureCluster();
        await cluster.InitializeAsync();
        await DeclareRackAsync(cluster, "n2");
        (await cluster.AsAdminAsync("create", "resource", "web", "ocf:heartbeat:Dummy")).Succeeded();
        (await cluster.AsAdminAsync("ban", "web", "n2")).Succeeded();
        Assert.Contains(
            "Location/cli-ban-web-on-east configured (dry run)",
            (await cluster.AsAdminAsync("node", "rename", "n2", "east", "--dry-run")).Succeeded().Output,
            StringComparison.Ordinal);
        Assert.Equal(4, (await cluster.AsAdminAsync("node", "rename", "n2", "east")).ExitCode);
        (await cluster.AsAdminAsync("node", "down", "n2", "--wait")).Succeeded();

        var line = (await cluster.AsAdminAsync("node", "rename", "n2", "east")).Succeeded().Output;
        var host = cluster.Nodes[1];
        host.LoseLog();
        (await cluster.MkctlAsync(["join", Invitation()
            .Match(line).Value, "--force", .. host.Options.Select(word => word == "n2" ? "east" : word)])).Succeeded();
        host.Start();

        await AllVoteAsync(cluster, host);
        Assert.True(await HasRackAsync(cluster, "east"));
        Assert.Contains("node: east", (await cluster.AsAdminAsync(
            "get", "locations", "-o", "yaml")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Node_JoinedWhoseCoreIsSlowToStart_IsOfflineAndNotLost()
    {
        await using var cluster = new SecureCluster();
        await cluster.FoundAsync();
        var token = (await cluster.AsAdminAsync("token", "create", "-o", "name")).Succeeded().Output.Trim();

        (await cluster.MkctlAsync(["join", token, .. cluster.Add("n2").Options])).Succeeded();

        Assert.Contains(
            "n2 is offline: it has joined", await cluster.StatusAsync(cluster.First), StringComparison.Ordinal);
    }

    /// <summary>No node's settings name the members that there are: the founder's name only itself.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Backup_BeforeOrAfterANodeWasReplaced_IsRestoredAsOneClusterThatHostsCanJoin(bool before)
    {
        await using var cluster = new SecureCluster();
        await cluster.InitializeAsync();
        await DeclareRackAsync(cluster, "n2");
        var backup = Path.Combine(cluster.Directory, "backup.mkb");
        if (before)
        {
            (await cluster.AsAdminAsync("backup", backup)).Succeeded();
        }

        (await cluster.AsAdminAsync("node", "down", "n2", "--wait")).Succeeded();
        cluster.Nodes[1].Dispose();
        await JoinAsInvitedAsync(
            cluster, "n2", "node", "replace", "n2", "--keep", Path.Combine(cluster.Directory, "kept.yaml"));
        if (!before)
        {
            (await cluster.AsAdminAsync("backup", backup)).Succeeded();
        }

        List<SecureNode> hosts = [cluster.Nodes[3], cluster.First, cluster.Nodes[2]];
        hosts.ForEach(host => host.LoseLog());

        string[] members = before
            ? [.. Member().Matches((await RestoreAsync(hosts[0], backup)).Error)
                .Select(one => $"--member={one.Groups[1]}")]
            : [];
        foreach (var host in hosts)
        {
            (await RestoreAsync(host, backup, members)).Succeeded();
        }

        hosts.ForEach(host => host.Start());

        foreach (var host in hosts)
        {
            await AllVoteAsync(cluster, host);
        }

        Assert.True(await HasRackAsync(cluster, "n2"));
        Assert.Contains(
            "id: 4", (await cluster.AsAdminAsync("get", "node", "n2", "-o", "yaml")).Output, StringComparison.Ordinal);
        await JoinAsInvitedAsync(cluster, "n5", "node", "add", "n5", "--wait");
    }

    [Fact]
    public async Task Restore_WhileTheCoreStillRuns_IsRefused()
    {
        await using var cluster = new SecureCluster();
        await cluster.FoundAsync();
        var host = cluster.First;
        var (backup, log) = (Path.Combine(cluster.Directory, "backup.mkb"), Path.Combine(host.Data, "raft"));
        (await cluster.AsAdminAsync("backup", backup)).Succeeded();
        Directory.Move(log, $"{log}.lost");

        Assert.Contains("a core is still running", (await RestoreAsync(host, backup)).Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(log));

        host.Dispose();
        (await RestoreAsync(host, backup)).Succeeded();
    }

    [Fact]
    public async Task Node_DeclaredThenAddedThenRemoved_IsAsDeclaredAndVotesAndItsNumberIsNotGivenAgain()
    {
        await using var cluster = new SecureCluster();
        await cluster.InitializeAsync();
        // As after an import into a cluster that has not all of its nodes yet.
        await DeclareRackAsync(cluster, "n4");

        await JoinAsInvitedAsync(cluster, "n4", "node", "add", "n4", "--wait");
        Assert.Contains("4 of 4 nodes online", await cluster.StatusAsync(cluster.First), StringComparison.Ordinal);
        Assert.True(await HasRackAsync(cluster, "n4"));

        (await cluster.AsAdminAsync("node", "down", "n4", "--wait")).Succeeded();
        (await cluster.AsAdminAsync("node", "remove", "n4")).Succeeded();
        await Eventually.TrueAsync(
            async () => (await cluster.StatusAsync(cluster.First))
                .Contains("3 of 3 nodes online", StringComparison.Ordinal),
            "three nodes again");

        await cluster.JoinAsync("n5");
        var joined = "";
        await Eventually.TrueAsync(
            async () => (joined = (await cluster.AsAdminAsync("get", "node", "n5", "-o", "yaml")).Output).Length > 0,
            "n1 knows of n5");
        Assert.Contains("id: 5", joined, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Node_ThatLeads_IsRemovedByACommandOnItsOwnHost()
    {
        await using var cluster = new SecureCluster();
        await cluster.InitializeAsync();

        (await cluster.MkctlAsync("node", "remove", "n1", "--server", "unix:" + cluster.First.Socket)).Succeeded();

        await Eventually.TrueAsync(
            async () => (await cluster.StatusAsync(cluster.Nodes[1]))
                .Contains("2 of 2 nodes online", StringComparison.Ordinal),
            "two nodes");
    }

    /// <summary>The founder's settings name only itself.</summary>
    [Fact]
    public async Task Founder_TheNodeThatJoinedIsOff_GoesOnAlone()
    {
        await using var cluster = new SecureCluster();
        await cluster.FoundAsync();
        await cluster.JoinAsync("n2");
        await Eventually.TrueAsync(
            async () => (await ReadAsync(cluster.First.Log)).Contains("Both voters have met", StringComparison.Ordinal),
            "two votes");

        cluster.Nodes[1].Dispose();
        await Eventually.TrueAsync(
            async () => !(await cluster.StatusAsync(cluster.First)).Contains("Quorum   yes", StringComparison.Ordinal),
            "no quorum");
        (await cluster.MkctlAsync("recover", "--i-know-the-others-are-off", "--server", "unix:" + cluster.First.Socket))
            .Succeeded();

        Assert.Contains("Quorum   yes", await cluster.StatusAsync(cluster.First), StringComparison.Ordinal);
    }

    private static Task AllVoteAsync(SecureCluster cluster, SecureNode asked) => Eventually.TrueAsync(
        async () => (await cluster.StatusAsync(asked))
            .Contains("yes (2 of 3 votes needed), 3 of 3 nodes online", StringComparison.Ordinal),
        $"three votes, as {asked.Name} sees it");

    private static Task<ProgramRun> RestoreAsync(SecureNode host, string backup, params string[] options) =>
        Programs.RunAsync(
            "microkerneld", new Dictionary<string, string>(),
            ["restore", backup, "--config", host.Configuration, "--data-dir", host.Data, "--socket", host.Socket,
                .. options]);

    private static async Task DeclareRackAsync(SecureCluster cluster, string node)
    {
        var manifest = Path.Combine(cluster.Directory, $"{node}.yaml");
        await File.WriteAllTextAsync(
            manifest, $"kind: Node\nmetadata: {{ name: {node} }}\nspec: {{ attributes: {{ rack: left }} }}\n",
            Cancellation);
        (await cluster.AsAdminAsync("apply", "-f", manifest)).Succeeded();
    }

    private static async Task<bool> HasRackAsync(SecureCluster cluster, string node) =>
        (await cluster.AsAdminAsync("get", "node", node, "-o", "yaml")).Output.Contains(
            "rack: left", StringComparison.Ordinal);

    /// <summary>Runs what invites a node, does on a new machine what it prints, and waits for its end.</summary>
    private static async Task JoinAsInvitedAsync(SecureCluster cluster, string node, params string[] command)
    {
        var log = Path.Combine(cluster.Directory, $"{node}.log");
        using var inviting = cluster.StartAsAdmin(log, command);
        var invitation = "";
        await Eventually.TrueAsync(
            async () => (invitation = Invitation().Match(await ReadAsync(log)).Value).Length > 0, "the command to run");
        var machine = cluster.Add(node);
        (await cluster.MkctlAsync(["join", invitation, .. machine.Options])).Succeeded();
        machine.Start();
        await inviting.WaitForExitAsync(Cancellation);
        Assert.True(inviting.ExitCode == 0, await ReadAsync(log));
    }

    private static async Task<string> ReadAsync(string log) =>
        File.Exists(log) ? await File.ReadAllTextAsync(log, Cancellation) : "";

    [GeneratedRegex(@"mk1\.\S+")]
    private static partial Regex Invitation();

    [GeneratedRegex("--member '([^']+)'")]
    private static partial Regex Member();
}
