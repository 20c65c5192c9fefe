using Microkernel.Consensus;

namespace Consensus.Tests.Cluster;

public sealed class DiskTests
{
    [Fact]
    public async Task LeaderDisk_Hangs_AnotherLeadsAndNothingIsLost()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        var leader = await cluster.LeaderAsync();
        await ClusterHost.ProposeAsync(leader, "before");
        var old = leader.Status.Id;

        cluster.Files(old).Hang();
        var pending = ClusterHost.ProposeAsync(leader, "during");
        await Eventually.TrueAsync(
            () => cluster.Members.Any(member => member.Status is { IsQuorateLeader: true } status && status.Id != old),
            () => string.Join("; ", cluster.Members.Select(member => member.Status)));
        var next = cluster.Members.First(member => member.Status.IsQuorateLeader && member.Status.Id != old);
        await ClusterHost.ProposeAsync(next, "after");

        // Ticks and messages continue while the disk hangs: the old leader follows the new one.
        await Eventually.TrueAsync(
            () => leader.Status.LeaderId == next.Status.Id && leader.Status.HasQuorum, () => $"{leader.Status}");

        cluster.Files(old).Release();
        await pending;
        await leader.ReadIndexAsync(TestContext.Current.CancellationToken);
        Assert.Equal(["after", "before", "during"], cluster.Machine(old).Values.Order());
    }

    [Fact]
    public async Task Disk_Full_StopsTheMemberWithTheReason()
    {
        await using var cluster = await ClusterHost.StartAsync(1);
        var member = await cluster.LeaderAsync();
        await ClusterHost.ProposeAsync(member, "kept");

        cluster.Files(1).Fill();
        await Assert.ThrowsAsync<ProposalOutcomeUnknownException>(() => ClusterHost.ProposeAsync(member, "lost"));
        var reason = await Assert.ThrowsAsync<IOException>(() => member.Completion);
        Assert.Contains("No space left", reason.Message);
        await Assert.ThrowsAsync<RaftUnavailableException>(() => ClusterHost.ProposeAsync(member, "late"));
    }

    /// <summary>A sync that failed may seem to succeed when it is tried again, with the data gone.</summary>
    [Fact]
    public async Task Disk_FailsToSyncOnce_StopsTheMemberForGood()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        var leader = await cluster.LeaderAsync();
        await ClusterHost.ProposeAsync(leader, "kept");
        var failed = leader.Status.Id;

        cluster.Files(failed).FailSync();
        _ = ClusterHost.ProposeAsync(leader, "unknown").ContinueWith(
            task => _ = task.Exception, TestContext.Current.CancellationToken, TaskContinuationOptions.None,
            TaskScheduler.Default);
        var reason = await Assert.ThrowsAsync<IOException>(() => leader.Completion);

        Assert.Contains("Input/output error", reason.Message);
        await Eventually.TrueAsync(
            () => cluster.Members.Any(member => member.Status.IsQuorateLeader && member.Status.Id != failed),
            () => string.Join("; ", cluster.Members.Select(member => member.Status)));
    }

    [Fact]
    public async Task SingleMember_KilledAndStarted_KeepsWhatItAcknowledged()
    {
        await using var cluster = await ClusterHost.StartAsync(1);
        var expected = Enumerable.Range(0, 100).Select(i => $"v{i}").ToList();
        var member = await cluster.LeaderAsync();
        foreach (var value in expected)
        {
            await ClusterHost.ProposeAsync(member, value);
        }

        await cluster.KillAsync(1);
        await cluster.StartMemberAsync(1);
        await cluster.Member(1).ReadIndexAsync(TestContext.Current.CancellationToken);
        Assert.Equal(expected, cluster.Machine(1).Values);
    }

    [Fact]
    public async Task Directory_InUse_IsRefused()
    {
        await using var cluster = await ClusterHost.StartAsync(1);

        var refusal = await Assert.ThrowsAsync<IOException>(() => cluster.StartMemberAsync(1));
        Assert.Contains("in use", refusal.Message);
    }

    [Fact]
    public async Task Directory_LogGone_IsRefused()
    {
        await using var cluster = await ClusterHost.StartAsync(1);
        await cluster.LeaderAsync();
        await cluster.KillAsync(1);
        Directory.Delete(Path.Combine(cluster.DirectoryOf(1), "wal"), recursive: true);

        var refusal = await Assert.ThrowsAnyAsync<IOException>(() => cluster.StartMemberAsync(1));
        Assert.Contains("the log is gone", refusal.Message);
    }

    [Fact]
    public async Task Directory_Emptied_IsRefusedByTheOthersAndJoinsAsANewMember()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        var leader = await cluster.LeaderAsync();
        await ClusterHost.ProposeAsync(leader, "kept");
        var emptied = (leader.Status.Id % 3) + 1;
        await cluster.KillAsync(emptied);
        Directory.Delete(cluster.DirectoryOf(emptied), recursive: true);

        // It starts like a member of a new cluster, and would vote for any candidate.
        await cluster.StartMemberAsync(emptied);
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => cluster.Member(emptied).Completion);
        // Either may be first: one that knows the directory, or the leader, which knows what the member had.
        Assert.True(refusal is ForeignStorageException or LostEntriesException, refusal.Message);
        Assert.Contains("another data directory", refusal.Message);
        await cluster.KillAsync(emptied);

        var joiner = new RaftPeer(4, "node4", [$"127.0.0.1:{TestPorts.Reserve()}"]);
        await cluster.StartMemberAsync(4, joiner);
        await cluster.ChangeAsync(_ => new MembershipChange().Remove(emptied).AddVoter(joiner));
        await cluster.Member(4).ReadIndexAsync(TestContext.Current.CancellationToken);
        Assert.Equal(["kept"], cluster.Machine(4).Values);
    }

    [Fact]
    public async Task Directory_RestoredFromAnOldCopy_StopsTheMemberWithTheReason()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        var leader = await cluster.LeaderAsync();
        await ClusterHost.ProposeAsync(leader, "old");
        var restored = (leader.Status.Id % 3) + 1;
        var copy = cluster.DirectoryOf(restored) + ".copy";
        await cluster.KillAsync(restored);
        Copy(cluster.DirectoryOf(restored), copy);
        await cluster.StartMemberAsync(restored);
        await ClusterHost.ProposeAsync(leader, "new");
        await cluster.Member(restored).ReadIndexAsync(TestContext.Current.CancellationToken);

        await cluster.KillAsync(restored);
        Directory.Delete(cluster.DirectoryOf(restored), recursive: true);
        Directory.Move(copy, cluster.DirectoryOf(restored));
        await cluster.StartMemberAsync(restored);

        var reason = await Assert.ThrowsAsync<LostEntriesException>(() => cluster.Member(restored).Completion);
        Assert.Contains("old copy", reason.Message, StringComparison.Ordinal);
        await ClusterHost.ProposeAsync(leader, "still works");

        // Started again, as a service manager does, it would meet a leader that has forgotten what it had.
        await cluster.KillAsync(restored);
        var refused = await Assert.ThrowsAnyAsync<IOException>(() => cluster.StartMemberAsync(restored));
        Assert.Contains("old copy", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Machine_CopiedWithItsDirectory_TheCopyIsRefusedWhileTheOriginalLives()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        var leader = await cluster.LeaderAsync();
        var copied = (leader.Status.Id % 3) + 1;
        await cluster.KillAsync(copied);
        var copy = cluster.DirectoryOf(copied) + ".copy";
        Copy(cluster.DirectoryOf(copied), copy);
        await cluster.StartMemberAsync(copied);
        await cluster.Member(copied).ReadIndexAsync(TestContext.Current.CancellationToken);

        var second = await cluster.StartCopyAsync(copied, copy);

        var reason = await Assert.ThrowsAsync<ForeignStorageException>(() => second.Completion);
        Assert.Contains("two machines have the same identity", reason.Message, StringComparison.Ordinal);
        await cluster.Member(copied).ReadIndexAsync(TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Directory_EmptiedWhileAllWereOff_IsRefusedToo()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        await ClusterHost.ProposeAsync(await cluster.LeaderAsync(), "kept");
        await Eventually.TrueAsync(
            () => cluster.Members.All(member => member.Status.Members.All(peer => peer.StorageId != 0)),
            () => string.Join("; ", cluster.Members.SelectMany(member => member.Status.Members)));
        foreach (var peer in cluster.Peers)
        {
            await cluster.KillAsync(peer.Id);
        }

        Directory.Delete(cluster.DirectoryOf(1), recursive: true);
        foreach (var peer in cluster.Peers)
        {
            await cluster.StartMemberAsync(peer.Id);
        }

        await Assert.ThrowsAsync<ForeignStorageException>(() => cluster.Member(1).Completion);
        await ClusterHost.ProposeAsync(cluster.Member(2), "still works");
    }

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }
    }
}
