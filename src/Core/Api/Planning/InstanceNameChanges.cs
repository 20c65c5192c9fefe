using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Planning;

/// <summary>
/// Guards the name that an agent knows a resource by. Under another one the agent may not see what it has started, and
/// the cluster would start it a second time. Pure.
/// </summary>
internal static class InstanceNameChanges
{
    /// <summary>
    /// An object as it is to be stored: a Resource that names no instance name keeps the one that it has.
    /// </summary>
    public static Object Keep(ClusterSnapshot snapshot, Object wanted)
    {
        if (wanted.Resource is not { InstanceName: var said })
        {
            return wanted;
        }

        var kept = said == wanted.Name() ? ""
            : said.Length > 0 ? said
            : snapshot.Find(Object.SpecOneofCase.Resource, wanted.Name())?.Resource.InstanceName ?? "";
        if (kept == said)
        {
            return wanted;
        }

        var copy = wanted.Clone();
        copy.Resource.InstanceName = kept;
        return copy;
    }

    /// <summary>
    /// What has to be written with changed objects, where these give a resource another instance name.
    /// </summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: that is not safe now.</exception>
    public static IReadOnlyList<RequestOp> Writes(ClusterSnapshot snapshot, IEnumerable<Object> changed)
    {
        var names = changed.Where(next => next.Resource is not null
            && next.InstanceName() != snapshot.Renamed.InstanceNameOf(next.Name()))
            .Select(next => next.Name()).ToList();
        if (names.Count == 0)
        {
            return [];
        }

        if (names.Find(name => MayBeActive(snapshot, name) || MayStart(snapshot, name)) is { } running)
        {
            throw Refused(
                $"Resource/{running}: spec.instanceName: its agent knows it as '{snapshot.Renamed.InstanceNameOf(running)}', and "
                    +
                    (snapshot.Find(Object.SpecOneofCase.Resource, running) is null
                        ? "it is still being stopped: wait for that"
                        : $"it may be active: 'mkctl disable {running} --wait' first"));
        }

        return
        [
            .. names.Select(name => Tables.Renames.Put(name, new Empty())),
            .. Refreshes.Writes([.. names.Select(name => Refreshes.All with { Resource = name })]),
        ];
    }

    /// <summary>Whether anything may be active under a name, declared or not.</summary>
    public static bool MayBeActive(ClusterSnapshot snapshot, string name) =>
        ActiveState.Anywhere(snapshot).Any(pair => InstanceNames.ResourceOf(pair.Key.Resource) == name);

    private static bool MayStart(ClusterSnapshot snapshot, string name) =>
        snapshot.Find(Object.SpecOneofCase.Resource, name) is { Resource.TargetRole: not TargetRole.Stopped } &&
        !snapshot.OfKind(Object.SpecOneofCase.Group)
            .Any(found => found.Group.TargetRole == TargetRole.Stopped && found.Group.Members.Contains(name));

    private static RpcException Refused(string reason) => CallErrors.Precondition(reason);
}
