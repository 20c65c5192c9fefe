using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Planning;

/// <summary>
/// Resolves what a move request moves: a resource that runs once, or the promoted instance of a clone.
/// </summary>
internal static class MoveSourceResolver
{
    /// <summary>Node that the resource or group leaves; empty when it does not run.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="name">What was asked for.</param>
    /// <exception cref="RpcException">NOT_FOUND: there is no such resource or group. FAILED_PRECONDITION: it is a clone
    /// whose instances are all the same.</exception>
    public static string Of(ClusterSnapshot snapshot, string name)
    {
        var members = RequestedNames.MembersOf(snapshot, name);
        var clone = snapshot.CloneOf(members.First()) ?? snapshot.Find(Object.SpecOneofCase.Group, name)?.Group.Clone_;
        if (clone is { Promotable: null })
        {
            throw CallErrors.Precondition(
                $"{name} is a clone, whose instances are all the same: there is nothing to move. To have a node run " +
                "none of it: mkctl standby NODE, or a Location with a score of -INFINITY");
        }

        return ActiveState.Anywhere(snapshot)
            .Where(pair => members.Contains(InstanceNames.ResourceOf(pair.Key.Resource)) &&
                pair.Value.State == RecordedState.Started && (clone is null || pair.Value.Promoted))
            .Select(pair => pair.Key.Node).FirstOrDefault("");
    }
}
