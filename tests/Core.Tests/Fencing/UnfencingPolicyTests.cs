using Microkernel.Core.Tests.Membership;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Fencing;

/// <summary>Devices that fence a node by taking its storage.</summary>
public class UnfencingPolicyTests
{
    private static readonly FencingStep Step = new() { Device = "lun" };

    [Theory]
    [InlineData("fence_scsi", false, false, true)]
    [InlineData("fence_mpath", false, false, true)]
    [InlineData("fence_ipmilan", false, false, false)]
    [InlineData("fence_ipmilan", true, false, true)]
    [InlineData("fence_array", false, true, true)]
    public void IsNeeded_WhatTheAgentSaysOfItself_HoldsWhateverTheManifestSays(
        string agent, bool declared, bool automatic, bool needed)
    {
        var snapshot = Declared(agent, declared) with
        {
            FenceAgents = ClusterSnapshot.Empty.FenceAgents.SetItem(
                agent, new FenceAgentRecord { Automatic = automatic }),
        };

        Assert.Equal(needed, UnfencingPolicy.IsNeeded(snapshot, "lun"));
        Assert.Equal(needed ? ["lun"] : [], UnfencingPolicy.Missing(snapshot, "b"));
    }

    [Fact]
    public void Missing_ParametersChangedSince_NodeHasToBeLetInAgain()
    {
        var letIn = LetIn(Declared("fence_scsi"));
        Assert.Empty(UnfencingPolicy.Missing(letIn, "b"));

        var moved = letIn.Declared(Device("fence_scsi", false, ("devices", "/dev/sdc")));

        Assert.Equal(["lun"], UnfencingPolicy.Missing(moved, "b"));
    }

    [Fact]
    public void SchedulerInput_NodeThatIsNotLetIn_SaysSo()
    {
        Assert.Equal(["b"], NotLetIn(Declared("fence_scsi")));
        Assert.Empty(NotLetIn(LetIn(Declared("fence_scsi"))));

        static IEnumerable<string> NotLetIn(ClusterSnapshot snapshot) =>
            new Microkernel.Kernel.Transitions.SchedulerInputs()
                .Build(
                    snapshot.Declared(new Object { Metadata = new() { Name = "b" }, Node = new() }), quorate: true, [],
                    DateTimeOffset.UnixEpoch)
                .Nodes.Where(node => !node.Unfenced).Select(node => node.Name);
    }

    [Fact]
    public void MustReboot_CutFromItsStorage_UntilItsBootHasEnded()
    {
        var snapshot = LetIn(Declared("fence_scsi"));
        var level = snapshot.OfKind(Object.SpecOneofCase.FencingLevel).Single().FencingLevel;
        var cut = snapshot with
        {
            Members = snapshot.Members.SetItem("b", new MemberRecord
            {
                State = MemberState.Offline,
                Proof = new FenceProof { BootId = UnfencingPolicy.BootToEnd(snapshot, "b", level) },
            }),
        };

        Assert.True(UnfencingPolicy.MustReboot(cut, "b"));
        Assert.False(UnfencingPolicy.MustReboot(
            cut with { Reports = cut.Reports.SetItem("b", new NodeReport { BootId = "second" }) }, "b"));
    }

    [Fact]
    public void BootToEnd_LevelThatTakesPower_IsNone()
    {
        var snapshot = LetIn(Declared("fence_ipmilan"));

        Assert.Empty(UnfencingPolicy.BootToEnd(
            snapshot, "b", snapshot.OfKind(Object.SpecOneofCase.FencingLevel).Single().FencingLevel));
    }

    internal static ClusterSnapshot Declared(string agent, bool unfence = false) =>
        ClusterSnapshot.Empty.Declared(Device(agent, unfence, ("devices", "/dev/sdb"))).Declared(new Object
        {
            Metadata = new ObjectMeta { Name = "b-1" },
            FencingLevel = new FencingLevelSpec { Node = "b", Level = 1, Devices = { Step } },
        });

    internal static ClusterSnapshot LetIn(ClusterSnapshot snapshot) => snapshot with
    {
        Reports = snapshot.Reports.SetItem("b", new NodeReport
        {
            Incarnation = "b1",
            BootId = "first",
            UnfencedBy = { "lun" },
            UnfencedAs = { ["lun"] = UnfencingPolicy.Fingerprint(snapshot, "b", Step) },
        }),
    };

    private static Object Device(string agent, bool unfence, (string Name, string Value) parameter) => new()
    {
        Metadata = new ObjectMeta { Name = "lun" },
        FenceDevice = new FenceDeviceSpec
        {
            Agent = agent,
            Unfence = unfence,
            Parameters = { [parameter.Name] = parameter.Value },
        },
    };
}
