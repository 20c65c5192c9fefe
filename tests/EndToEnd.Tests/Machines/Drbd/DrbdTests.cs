using Microkernel.Driver.V1;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Tests;

namespace Microkernel.EndToEnd.MachineTests.Drbd;

/// <summary>The DRBD driver on the kernel's real DRBD.</summary>
/// <remarks>All but the first are explicit, as they take minutes: the part vm-drbd runs them.</remarks>
public sealed class DrbdTests : MachineTest
{
    private static readonly TimeSpan LongPatience = TimeSpan.FromMinutes(6);

    [Fact]
    public async Task Primary_LosesPower_PeerFencesItAndHasEveryAcknowledgedByte()
    {
        await using var pair = await StartPairAsync();
        await pair.DoAsync("n1", ResourceAction.Promote);
        await pair.WriteAsync("n1");
        await EventuallyAsync(() => Task.FromResult(pair.Acknowledged("n1") >= 20), "20 blocks written");

        await pair.Lab["n1"].KillAsync(Cancellation);
        var promoted = await pair.DoAsync("n2", ResourceAction.Promote);

        Assert.Equal(ResourceState.Promoted, promoted.State);
        Assert.False(await pair.Lab["n1"].IsOnAsync(Cancellation));
        await pair.CheckAsync("n2", pair.Acknowledged("n1"));
    }

    [Fact(Explicit = true)]
    public async Task Network_CutWithBothAlive_OneIsFencedAndComesBackInSync()
    {
        await using var pair = await StartPairAsync();
        await pair.DoAsync("n1", ResourceAction.Promote);
        await pair.WriteAsync("n1");

        await pair.Lab.Links.CutAsync("n1", "n2", "hb0");
        await EventuallyAsync(async () => !await pair.Lab["n2"].IsOnAsync(Cancellation), "n2 fenced by n1");
        var before = pair.Acknowledged("n1");
        await EventuallyAsync(() => Task.FromResult(pair.Acknowledged("n1") > before), "n1 writes on");

        await pair.Lab.Links.HealAsync();
        await pair.Lab["n2"].TurnOnAsync(Cancellation);
        await pair.JoinAsync("n2");
        await EventuallyAsync(() => pair.IsUpToDateAsync("n2"), "n2 in sync again");
    }

    [Fact(Explicit = true)]
    public async Task Sides_ReturnAlone_TheLastWriterIsPromotedAndTheFencedOneOnlyOnAnOperatorsWord()
    {
        await using var pair = await StartPairAsync();
        await pair.Lab["n2"].KillAsync(Cancellation);
        await pair.DoAsync("n1", ResourceAction.Promote);
        await pair.RunAsync("n1", $"echo new | dd of={DrbdHosts.Device} conv=sync,fsync,nocreat bs=4096");
        await pair.Lab["n1"].KillAsync(Cancellation);
        await EventuallyAsync(async () => !await pair.Lab["n1"].IsOnAsync(Cancellation), "n1 off");
        await pair.Lab.Links.CutAsync("n1", "n2", "hb0");

        await pair.Lab.TurnOnAsync(Cancellation);
        await Task.WhenAll(pair.JoinAsync("n1"), pair.JoinAsync("n2"));

        Assert.Contains("its data may be old", (await pair.TryAsync(
            "n2", ResourceAction.Promote)).Reason, StringComparison.Ordinal);
        await pair.DoAsync("n1", ResourceAction.Promote);
        await pair.RunAsync("n1", $"[ \"$(head -c3 {DrbdHosts.Device})\" = new ]");

        await pair.Lab["n1"].KillAsync(Cancellation);
        await pair.DoAsync("n2", ResourceAction.Notify, ("command", "resolve"), ("keep", "n2"));
        Assert.Equal(ResourceState.Promoted, (await pair.DoAsync("n2", ResourceAction.Promote)).State);
    }

    [Fact(Explicit = true)]
    public async Task SplitBrain_Forced_IsToldAndResolvedByAnOperator()
    {
        await using var pair = await StartPairAsync(("fencing", "dont-care"));
        // The source learns of the end of a resync after the target. After a cut in between, DRBD saw no split brain.
        await EventuallyAsync(
            async () => (await pair.DoAsync("n1", ResourceAction.Monitor)).Reason == "Secondary, UpToDate; Connected",
            "n1 knows that the first synchronization has ended");
        await pair.Lab.Links.CutAsync("n1", "n2", "hb0");
        foreach (var node in (string[])["n1", "n2"])
        {
            await EventuallyAsync(async () => !await pair.IsUpToDateAsync(node), $"{node} misses its peer");
            await pair.DoAsync(node, ResourceAction.Promote);
            await pair.RunAsync(node, $"echo {node} | dd of={DrbdHosts.Device} conv=sync,fsync,nocreat bs=4096");
            await pair.DoAsync(node, ResourceAction.Demote);
        }

        await pair.Lab.Links.HealAsync();
        await EventuallyAsync(
            async () => (await pair.ProblemsAsync("n1")).Contains("split brain", StringComparison.Ordinal),
            "n1 tells it");
        foreach (var node in (string[])["n2", "n1"])
        {
            await pair.DoAsync(node, ResourceAction.Notify, ("command", "resolve"), ("keep", "n1"));
        }

        await EventuallyAsync(() => pair.IsUpToDateAsync("n2"), "n2 in sync again");
        await pair.DoAsync("n2", ResourceAction.Promote);
        await pair.RunAsync("n2", $"[ \"$(head -c2 {DrbdHosts.Device})\" = n1 ]");
    }

    [Fact(Explicit = true)]
    public async Task DualPrimary_Declared_BothArePromoted()
    {
        await using var pair = await StartPairAsync(("dual-primary", "true"));

        await pair.DoAsync("n1", ResourceAction.Promote);
        var second = await pair.DoAsync("n2", ResourceAction.Promote);

        Assert.Equal(ResourceState.Promoted, second.State);
    }

    [Fact(Explicit = true)]
    public async Task Faults_OfTheHost_AreToldInTheToolsOwnWords()
    {
        await using var pair = await StartPairAsync();
        await pair.DoAsync("n1", ResourceAction.Promote);

        await ExpectAsync("n2", ResourceAction.Promote, Outcome.Failed, "Multiple primaries not allowed");
        await pair.RunAsync("n1", $"(exec 3<>{DrbdHosts.Device}; exec sleep 1000) >/dev/null 2>&1 </dev/null &");
        await ExpectAsync(
            "n1", ResourceAction.Demote, Outcome.Failed,
            Drbd9Modules.AreGiven ? "drbd0 opened by" : "Device is held open by someone");

        await pair.DoAsync("n2", ResourceAction.Stop);
        await pair.RunAsync("n2", "mv /usr/sbin/drbdadm /root/");
        await ExpectAsync("n2", ResourceAction.Start, Outcome.FailedHere, "drbdadm is not installed");
        await pair.RunAsync("n2", "mv /root/drbdadm /usr/sbin/; rmmod drbd_transport_tcp; rmmod drbd");
        await pair.RunAsync("n2", "echo install drbd false >/etc/modprobe.d/drbd9.conf");
        await ExpectAsync("n2", ResourceAction.Start, Outcome.FailedHere, "modprobe drbd exited with 1");

        async Task ExpectAsync(string node, ResourceAction action, Outcome outcome, string words)
        {
            var response = await pair.TryAsync(node, action);
            Assert.Equal(outcome, response.Outcome);
            Assert.Contains(words, response.Reason, StringComparison.Ordinal);
        }
    }

    /// <summary>Starts a pair whose first synchronization has ended.</summary>
    private static async Task<DrbdHosts> StartPairAsync(params (string Name, string Value)[] parameters)
    {
        var missing = ClusterPrograms.Missing();
        Assert.SkipWhen(missing is not null, missing ?? "");
        var lab = await TestLab.StartAsync(Pair(DrbdHosts.Disks));
        try
        {
            var pair = new DrbdHosts(lab, LongPatience, parameters);
            await pair.BootAsync();
            await pair.JoinAllAsync();
            await EventuallyAsync(() => pair.IsUpToDateAsync("n2"), "the first synchronization ended");
            return pair;
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }
}
