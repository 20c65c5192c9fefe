using Google.Protobuf;
using Microkernel.Dlm.V1;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Dlm.Membership;

namespace Microkernel.Drivers.Dlm.Tests;

/// <summary>
/// What the kernel is told when nodes come, leave and are lost. The simulation of whole clusters does the same under
/// faults.
/// </summary>
public sealed class LockspaceControllerTests
{
    private static readonly Member A = new() { Id = 1, Boot = "a1", Address = "10.0.0.1" };
    private readonly FakeLockManager _kernel = new();
    private uint _drawn;

    [Fact]
    public void Mount_FirstNode_StartsAloneAndLetsTheMountContinue()
    {
        var keeper = Begin();
        _kernel.Add("data");
        var view = View(1, ("a", keeper.Announce()!));

        keeper.Begin(view);
        Apply(keeper);

        Assert.Equal(["data with a.00000002", "start data", "answer data"], _kernel.Told);
    }

    [Fact]
    public void Node_Joins_IsTakenInBetweenAStopAndAStart()
    {
        var (keeper, own) = Running();

        keeper.See(View(2, ("a", own), ("b", Sharer(2, "b1"))));
        Apply(keeper);

        Assert.Equal(["stop data", "peer b.b1=2", "data with b.00000007", "start data"], _kernel.Told);
    }

    [Fact]
    public void Node_Joins_IsAPeerBeforeAnyNodeCanStart()
    {
        var (keeper, own) = Running();

        keeper.See(View(2, ("a", own), ("b", Sharer(2, "b1"))));
        keeper.Stop();

        Assert.Contains("b.b1", _kernel.Peers);
    }

    [Fact]
    public void Node_Lost_IsNoPeerBeforeTheLockspaceStarts()
    {
        var (keeper, own) = Running(("b", Sharer(2, "b1")));

        keeper.See(View(3, ("a", own)));
        Apply(keeper);

        Assert.Equal(["stop data", "no peer b.b1", "data without b.00000007", "start data"], _kernel.Told);
    }

    /// <summary>It left the lockspace alone: for the kernel a peer without one has failed.</summary>
    [Fact]
    public void Node_Unmounts_StaysAPeer()
    {
        var (keeper, own) = Running(("b", Sharer(2, "b1")));

        keeper.See(View(3, ("a", own), ("b", new Member { Id = 2, Boot = "b1" })));
        Apply(keeper);

        Assert.Equal(["stop data", "data without b.00000007", "start data"], _kernel.Told);
    }

    [Theory]
    [InlineData("1", true)]
    [InlineData("0", false)]
    [InlineData(null, false)]
    public void Leave_WithReleaseRecover_IsAnnouncedAsAWithdrawal(string? releaseRecover, bool withdrawn)
    {
        var (keeper, own) = Running(("b", Sharer(2, "b1")));
        var uevent =
            new Dictionary<string, string> { ["SUBSYSTEM"] = "dlm", ["ACTION"] = "offline", ["LOCKSPACE"] = "data" };
        if (releaseRecover is not null)
        {
            uevent["RELEASE_RECOVER"] = releaseRecover;
        }

        var reports = new KernelReports(TimeProvider.System);

        reports.Take(uevent);
        reports.Give(keeper);

        Assert.Equal(withdrawn ? own.Lockspaces : [], keeper.Announce()!.Withdrawn);
    }

    [Fact]
    public void Leave_ThatNoDriverHeard_IsAnnouncedAsAWithdrawalUntilAllHaveStopped()
    {
        var (keeper, own) = Running(("b", Sharer(2, "b1")));
        _kernel.Remove("data");

        var leaving = keeper.Announce()!;
        keeper.See(View(2, ("a", leaving), ("b", Sharer(2, "b1"))));
        Apply(keeper);

        Assert.Equal(own.Lockspaces, leaving.Withdrawn);
        Assert.Null(keeper.Announce());
    }

    [Fact]
    public void Node_Withdraws_IsMarkedForRecoveryBeforeTheBarrierAndItsRemoval()
    {
        var (keeper, own) = Running(("b", Sharer(2, "b1")));

        keeper.See(
            View(3, ("a", own), ("b", new Member { Id = 2, Boot = "b1", Withdrawn = { Sharer(2, "b1").Lockspaces } })));
        keeper.Stop();
        _kernel.Told.Add("barrier");
        keeper.Start();

        Assert.Equal(
            ["stop data", "data recovers b.00000007", "barrier", "data without b.00000007", "start data"],
            _kernel.Told);
    }

    [Fact]
    public void OtherLockspace_Changes_ThisOneRunsOn()
    {
        var (keeper, own) = Running(("b", Sharer(2, "b1")));
        var changed = Sharer(2, "b1");
        changed.Lockspaces.Add(new Lockspace { Name = "logs", Instance = 8 });

        keeper.See(View(3, ("a", own), ("b", changed)));
        Apply(keeper);

        Assert.Empty(_kernel.Told);
    }

    /// <summary>Who comes and goes between two barriers has been seen by some, who have stopped.</summary>
    [Fact]
    public void Views_PassedOver_CountAllTheSame()
    {
        var (keeper, own) = Running();

        keeper.See(View(2, ("a", own), ("b", Sharer(2, "b1"))));
        keeper.See(View(3, ("a", own)));
        Apply(keeper);

        Assert.Equal(["stop data", "start data"], _kernel.Told);
    }

    [Fact]
    public void Driver_StartsAgainAndNothingHasChanged_LeavesLockspacesAlone()
    {
        _kernel.Add("data", id: 5, isStopped: false, "a.00000002");
        var keeper = new LockspaceController(_kernel, "a", A, (Epoch: 4, Round: 9), () => ++_drawn);

        keeper.Begin(View(4, ("a", keeper.Announce()!)));

        Assert.Equal(keeper.Epoch, keeper.Applied);
        Assert.Equal(9u, keeper.Announce()!.Round);
        Assert.Empty(_kernel.Told);
    }

    /// <summary>The kernel stopped by itself, and the others ran on: all have to stop before any starts.</summary>
    [Fact]
    public void Driver_DiedAndTheKernelStopped_AsksAllToStop()
    {
        _kernel.Add("data", id: 5, isStopped: true, "a.00000002");

        var keeper = new LockspaceController(_kernel, "a", A, (Epoch: 4, Round: 9), () => ++_drawn);

        Assert.NotEqual(9u, keeper.Announce()!.Round);
    }

    /// <summary>To stop a lockspace whose leave was answered would hang the driver in the kernel.</summary>
    [Fact]
    public void Unmount_BeganWhileNoDriverListened_AllAreAnsweredAndNoneIsStoppedOnceItLeaves()
    {
        _kernel.Add("data", id: 5, isStopped: false, "a.00000002");
        _kernel.Add("logs", id: 7, isStopped: false, "a.00000003");
        _kernel.Waiters = 1;
        var keeper = new LockspaceController(_kernel, "a", A, (Epoch: 4, Round: 9), () => ++_drawn);
        keeper.Begin(View(4, ("a", keeper.Announce()!)));

        keeper.Reported("data", joins: false);
        keeper.See(View(5, ("a", keeper.Announce()!)));
        keeper.Stop();

        Assert.Equal(["answer data", "answer logs", "peer a.a1=1"], _kernel.Told);
    }

    private LockspaceController Begin()
    {
        _kernel.AddPeer(new("a.a1", 1, A.Address), isThisNode: true);
        _kernel.Told.Clear();
        return new LockspaceController(_kernel, "a", A, null, () => ++_drawn);
    }

    /// <summary>A node that has "data" mounted, with others.</summary>
    private (LockspaceController Keeper, Member Own) Running(params (string Node, Member Member)[] others)
    {
        var keeper = Begin();
        _kernel.Add("data");
        var own = keeper.Announce()!;
        keeper.Begin(View(1, [("a", own), .. others]));
        Apply(keeper);
        _kernel.Told.Clear();
        return (keeper, own);
    }

    private static void Apply(LockspaceController keeper)
    {
        keeper.Stop();
        keeper.Start();
    }

    private static Member Sharer(uint id, string boot) =>
        new()
        {
            Id = id,
            Boot = boot,
            Address = $"10.0.0.{id}",
            Lockspaces = { new Lockspace { Name = "data", Instance = 7 } },
        };

    private static GroupView View(ulong epoch, params (string Node, Member Member)[] members) => new()
    {
        Epoch = epoch,
        Members =
            { members.Select(member => new GroupMember { Node = member.Node, Data = member.Member.ToByteString() }) },
    };
}
