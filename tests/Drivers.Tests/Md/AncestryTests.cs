using Microkernel.Drivers.Md;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Policy;
using Microkernel.Md.V1;
using static Microkernel.Drivers.Tests.Md.Arrays;
using static Microkernel.Md.V1.LegState;

namespace Microkernel.Drivers.Tests.Md;

/// <summary>A mirror whose store went back to a time at which both legs were current.</summary>
public sealed class AncestryTests
{
    private const string Kept = "its disk holds writes that the array lacks; it is overwritten only after wipefs --all";

    private readonly ArrayRecord _whole = Record(Current, Current);

    private Disk RanAlone => _whole.WithCurrent([1]).Leg(1);

    [Fact]
    public void OneLeg_AfterARestore_StaysDownWhateverWasAcceptedBefore()
    {
        _whole.Accepted.Add("n1");

        Assert.Contains("no leg of n2 is there to compare", Refused(_whole.CarriedInto("new"), _whole.Leg(0)));
    }

    [Fact]
    public void BothLegs_AfterARestoreToTheCreation_StartFromTheNewerAndGetNoNewFileSystem()
    {
        _whole.Setup = Setup.Creation;

        foreach (var restored in new[] { _whole, _whole.CarriedInto("new") })
        {
            var started = Started(restored, _whole.Leg(0), RanAlone);
            Assert.Equal(["n2"], started.CurrentNodes());
            Assert.Equal(Setup.Unspecified, started.Setup);
        }
    }

    [Fact]
    public void EmptyDisks_AfterARestore_AreNotMadeANewArray() =>
        Assert.Contains("mkctl md forget", Refused(_whole.CarriedInto("new"), Disk("n1"), Disk("n2")));

    [Fact]
    public void Restore_DuringARebuild_StartsFromItsSource()
    {
        var alone = _whole.WithCurrent([0]);
        var admitted = ReturnPolicy.Admit(alone, 1, _whole.Leg(1), Uuid(9));

        Assert.Equal(["n1"], Started(_whole.CarriedInto("new"), alone.Leg(0), admitted.Leg(1)).CurrentNodes());
    }

    [Fact]
    public void AbsentLeg_AfterTheOtherWasAccepted_IsRebuiltOnlyIfItHasNoWritesOfItsOwn()
    {
        var restored = _whole.CarriedInto("new");
        restored.Accepted.Add("n1");

        var running = Started(restored, _whole.Leg(0)).Next();

        Assert.Null(Objection(running, _whole.Leg(1)));
        Assert.Equal(Kept, Objection(running, RanAlone));
        Assert.Equal(Kept, Objection(Started(running, running.Leg(0), RanAlone), RanAlone));
    }

    [Fact]
    public void DivergedLeg_WithFewerEvents_IsKeptUntilAnOperatorChoosesTheOther()
    {
        var running = Started(_whole, _whole.Leg(0)).Next().Next();

        Assert.Equal(Kept, Objection(running, RanAlone));
        Assert.Contains("both legs were used without the other", Refused(running, running.Leg(0), RanAlone));
        running.Accepted.Add("n1");
        Assert.Null(Objection(Started(running, running.Leg(0), RanAlone), RanAlone));
    }

    [Fact]
    public void Source_LostAtTheEndOfARebuild_IsNotTakenForDiverged() =>
        Assert.Null(Objection(_whole.WithCurrent([1]).WithCurrent([0]), RanAlone));

    [Fact]
    public void Raid5_WithALegThatRanWithoutACurrentOne_StaysDown()
    {
        var whole = Record(Current, Current, Current);
        var first = whole.WithCurrent([0, 1]);
        var second = first.WithCurrent([0, 2]);

        var verdict = Decide(3, whole.CarriedInto("new"), second.Leg(0), first.Leg(1), second.Leg(2));

        Assert.Contains("n2 has writes that the others lack", Assert.IsType<Verdict.Refusal>(verdict).Reason);
    }

    private static string? Objection(ArrayRecord record, Disk disk) =>
        ReturnPolicy.Objection(record, 1, disk, Spec(2), sectorBytes: 512);

    private static ArrayRecord Started(ArrayRecord record, params Disk[] disks) =>
        Assert.IsType<Verdict.Start>(Decide(2, record, disks)).Record;

    private static string Refused(ArrayRecord record, params Disk[] disks) =>
        Assert.IsType<Verdict.Refusal>(Decide(2, record, disks)).Reason;
}
