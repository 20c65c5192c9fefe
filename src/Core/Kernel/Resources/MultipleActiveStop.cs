using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Makes the effect of <c>multipleActive: StopOnly</c> persist. Once its copies have stopped, nothing else shows that
/// there were several, and the next plan would start one.
/// </summary>
internal static class MultipleActiveStop
{
    /// <summary>
    /// Counts a failure that holds on all nodes, where the copy that is about to stop is one of several.
    /// </summary>
    public static void Count(
        ResourceRecord stopping, ClusterSnapshot snapshot, string resource, NodeIdentity self, TimeProvider time)
    {
        if (snapshot.DeclarationOf(resource)?.Resource.MultipleActive != MultipleActive.StopOnly || !Runs(stopping) ||
            snapshot.CloneOf(InstanceNames.ResourceOf(resource)) is { GloballyUnique: false })
        {
            return;
        }

        var others = snapshot.Members.Keys.Where(node => node != self.Node &&
            snapshot.Resources.GetValueOrDefault(new ResourceOnNode(node, resource)) is { } other && Runs(other)
            && ActiveState.IsPossible(snapshot, node, other));
        if (others.Order(StringComparer.Ordinal).ToList() is not [_, ..] nodes)
        {
            return;
        }

        var found = new ExecuteResponse
        {
            Outcome = Outcome.FailedEverywhere,
            Reason = $"it was also active on {string.Join(", ", nodes)}, and multipleActive is StopOnly",
        };
        var context = ActionContext.Of(snapshot, snapshot, resource, self, time);
        FailureCounts.Add(
            stopping, FailureCounts.Describe("monitor", found, context), FailureCounts.TimeoutOf(snapshot, resource));
    }

    /// <summary>Whether it is a copy of its own, and no end of a migration.</summary>
    public static bool Runs(ResourceRecord record) =>
        record is { State: RecordedState.Started, MigratedTo: "", ExpectedFrom: "" };
}
