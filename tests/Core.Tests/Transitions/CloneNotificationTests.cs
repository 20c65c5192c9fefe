using Microkernel.Kernel.Transitions.Notifications;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Core.Tests.Transitions;

public class CloneNotificationTests
{
    [Fact]
    public void Promotion_Planned_ListsTellWhatWasBeforeAndWhatIsToCome()
    {
        var snapshot = Snapshots.Online("a", "b", "c")
            .Record("a", "db", new ResourceRecord { State = RecordedState.Started })
            .Record("b", "db", new ResourceRecord { State = RecordedState.Started, Promoted = true })
            .Record("c", "db", new ResourceRecord { State = RecordedState.Stopped })
            .Member("b", MemberState.Offline);
        PlannedAction[] plan =
        [
            Action(0, ActionKind.Promote, "a", "db"), Action(1, ActionKind.Start, "c", "db"),
            Action(2, ActionKind.Start, "c", "other"),
        ];

        var news = CloneNotification.Of(snapshot, "db", plan);

        Assert.Equal(("db", "a"), (news["notify_promote_resource"], news["notify_promote_uname"]));
        Assert.Equal("c", news["notify_start_uname"]);
        Assert.Equal(("a", " ", "a", "c"), (news["notify_active_uname"], news["notify_promoted_uname"],
            news["notify_unpromoted_uname"], news["notify_inactive_uname"]));
        Assert.Equal(("a b c", "a c"), (news["notify_all_uname"], news["notify_available_uname"]));
        Assert.Equal(["a"], CloneNotification.Audience(snapshot, "db").Select(at => at.Node));
    }

    [Fact]
    public void Losses_OfALostPrimary_AreItsDemotionAndItsStop()
    {
        var snapshot = Snapshots.Online("a", "b").Member("a", MemberState.Unclean)
            .Declare("db", o => o.Resource = new ResourceSpec { Clone_ = new CloneSpec { Notify = true } })
            .Declare("quiet", o => o.Resource = new ResourceSpec { Clone_ = new CloneSpec() })
            .Record("a", "db", new ResourceRecord { State = RecordedState.Started, Promoted = true })
            .Record("a", "quiet", new ResourceRecord { State = RecordedState.Started });

        var losses = CloneNotification.Losses(snapshot, "a");

        Assert.Equal([ActionKind.Demote, ActionKind.Stop], Assert.Single(losses).Select(action => action.Kind));
    }

    private static PlannedAction Action(int id, ActionKind kind, string node, string resource) =>
        new() { Id = id, Kind = kind, Node = node, Resource = resource, Reason = "" };
}
