using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Kernel.Transitions.Notifications;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Transitions;

public class CloneChangeTests
{
    private static readonly ActionKey DemoteA = new(ActionKind.Demote, "a", "db");
    private static readonly ActionKey PromoteB = new(ActionKind.Promote, "b", "db");

    private static readonly ClusterSnapshot Replicas = Snapshots.Online("a", "b", "c")
        .Declare("db", o => o.Resource = new ResourceSpec { Clone_ = new CloneSpec { Notify = true } })
        .Record("a", "db", new ResourceRecord { State = RecordedState.Started })
        .Record("b", "db", new ResourceRecord { State = RecordedState.Started })
        .Record("c", "db", new ResourceRecord { State = RecordedState.Started });

    private static readonly CloneChange AtRest = new("db", WithPrimary("a"), [], []);

    private static readonly CloneChange Demoted = AtRest.Replanned(AtRest.Seen, [DemoteA, PromoteB])
        .After([DemoteA], Replicas).Replanned(Replicas, [PromoteB]);

    [Fact]
    public void Switchover_PlannedAgainAfterTheDemotion_StillNamesTheOldPrimary()
    {
        Assert.Equal(("a", "a", "b"), Roles(Demoted));
        Assert.Empty(Demoted.Losses);
    }

    [Fact]
    public void Promotion_RefusedAndPlannedElsewhere_NamesOneNewPrimary() => Assert.Equal(
        ("a", "a", "c"),
        Roles(Demoted.After([PromoteB], Replicas).Replanned(Replicas, [PromoteB with { Node = "c" }])));

    [Fact]
    public void Step_AfterTheSwitchover_BeginsANewChange() => Assert.Equal(
        ("b", " ", " "),
        Roles(Demoted.After([PromoteB], WithPrimary("b"))
            .Replanned(WithPrimary("b"), [new(ActionKind.Stop, "c", "db")])));

    [Fact]
    public void Primary_Lost_CountsAsDemotedAndStoppedOnceAfterItIsFenced()
    {
        var unclean = AtRest.Replanned(AtRest.Seen.Member("a", MemberState.Unclean), [PromoteB]);
        var fenced = unclean.Replanned(AtRest.Seen.Member("a", MemberState.Offline), [PromoteB]);

        Assert.Empty(unclean.Losses);
        Assert.Equal([DemoteA, DemoteA with { Kind = ActionKind.Stop }], fenced.Losses);
        Assert.Empty(fenced.Replanned(fenced.Seen, [PromoteB]).Losses);
    }

    private static ClusterSnapshot WithPrimary(string node) =>
        Replicas.Record(node, "db", new ResourceRecord { State = RecordedState.Started, Promoted = true });

    private static (string Promoted, string Demote, string Promote) Roles(CloneChange change)
    {
        var lists = change.Lists();
        return (lists["notify_promoted_uname"], lists["notify_demote_uname"], lists["notify_promote_uname"]);
    }
}
