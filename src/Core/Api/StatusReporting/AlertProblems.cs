using Microkernel.Api.Problems;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems that keep notifications from people.</summary>
internal static class AlertProblems
{
    /// <summary>The online nodes with an active notify driver, by name.</summary>
    public static IEnumerable<string> Senders(ClusterSnapshot snapshot) =>
        OnlineNodes.With(snapshot, Capability.Notify);

    public static void Add(List<Problem> problems, ClusterSnapshot snapshot)
    {
        if (!snapshot.OfKind(Object.SpecOneofCase.Alert).Any())
        {
            return;
        }

        if (!Senders(snapshot).Any())
        {
            problems.Add(Wording.NoNotifier());
        }

        foreach (var failure in snapshot.Notifications?.Failures ?? [])
        {
            if (IsOnline(snapshot, failure.Node)
                && snapshot.Find(Object.SpecOneofCase.Alert, failure.Alert) is not null)
            {
                problems.Add(Wording.AlertFails(failure.Alert, failure.Node, failure.Reason));
            }
        }
    }

    private static bool IsOnline(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online;
}
