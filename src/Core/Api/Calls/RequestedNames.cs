using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Calls;

/// <summary>Resolves the names in a request.</summary>
internal static class RequestedNames
{
    /// <summary>The resource itself, or the members of the group.</summary>
    /// <exception cref="RpcException">NOT_FOUND.</exception>
    public static HashSet<string> MembersOf(ClusterSnapshot snapshot, string name)
    {
        if (snapshot.FindPlanned(Object.SpecOneofCase.Resource, name) is not null)
        {
            return [name];
        }

        if (snapshot.Find(Object.SpecOneofCase.Group, name) is { } group)
        {
            return [.. group.Group.Members];
        }

        var near = NearestName.Find(
            name,
            snapshot.OfKind(Object.SpecOneofCase.Resource).Concat(snapshot.OfKind(Object.SpecOneofCase.Group))
                .Select(found => found.Name()));
        throw CallErrors.NotFound(
            $"no Resource or Group is named '{name}'{(near is null ? "" : $" (did you mean {near}?)")}");
    }

    /// <summary>The Node of a name.</summary>
    /// <exception cref="RpcException">NOT_FOUND.</exception>
    public static Object NodeOf(ClusterSnapshot snapshot, string name) =>
        snapshot.Find(Object.SpecOneofCase.Node, name)
        ?? throw CallErrors.NotFound(
            $"no Node is named '{name}': there are " +
            string.Join(", ", snapshot.OfKind(Object.SpecOneofCase.Node).Select(node => node.Name())));
}
