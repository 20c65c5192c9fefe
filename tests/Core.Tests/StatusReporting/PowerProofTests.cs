using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Fencing;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class PowerProofTests
{
    [Theory]
    [InlineData("fence_ipmilan", true)]
    [InlineData("fence_scsi", false)]
    [InlineData("fence_brocade", false)]
    [InlineData("fence_sbd", false)]
    [InlineData("watchdog", false)]
    [InlineData("arbiter", false)]
    public void Proof_CountsOnlyFromADeviceThatSwitchesPower(string agent, bool counts) =>
        Assert.Equal(counts, Exists(new() { Device = "lun" }, agent));

    [Fact]
    public void Node_ThatLeftOrWasConfirmedOrCutOffOrHasReportedSince_HasNone()
    {
        Assert.False(Exists(proof: null));
        Assert.False(Exists(new() { ConfirmedByHand = true }));
        Assert.False(Exists(new() { Device = "lun", BootId = "running" }));
        Assert.False(Exists(new() { Device = "lun" }, reporter: "second"));
    }

    private static bool Exists(FenceProof? proof, string agent = "fence_ipmilan", string reporter = "first")
    {
        var declared = UnfencingPolicyTests.Declared(agent);
        var member = new MemberRecord { State = MemberState.Offline, Incarnation = "first", Proof = proof };
        var snapshot = declared with
        {
            Members = declared.Members.SetItem("b", member),
            Reports = declared.Reports.SetItem("b", new NodeReport { Incarnation = reporter }),
        };
        return PowerProof.Exists(snapshot, "b");
    }
}
