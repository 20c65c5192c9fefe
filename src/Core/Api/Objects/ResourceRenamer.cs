using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.Calls;
using Microkernel.Api.Planning;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>
/// Renames a resource or group in one transaction. What nodes recorded of it stays where it is (ADR 0027).
/// </summary>
internal sealed class ResourceRenamer(ObjectWriter writer)
{
    public Task<RenameResponse> RenameAsync(RenameRequest request, AuditRecord? audit, CancellationToken ct) =>
        writer.ChangeAsync(
            now => Task.FromResult(Prepare(now, request.Name, request.NewName)),
            request.DryRun, force: true, audit, ct);

    private static ObjectChange<RenameResponse> Prepare(ClusterSnapshot snapshot, string from, string to)
    {
        var subject = Find(snapshot, from) ?? throw CallErrors.NotFound($"there is no resource or group '{from}'");
        Check(snapshot, subject, to);
        var renaming = Renaming.OfResource(snapshot.Objects.Values, subject, to);

        // What an earlier version accepted is no reason to keep a name.
        if (ObjectValidator.ValidateChange(snapshot.Objects.Values, renaming.Objects, [], snapshot.Agents)
            .FirstOrDefault(found => found.Path is "metadata.name" or "spec.instanceName") is { } problem)
        {
            throw ValidationErrors.Exception([problem]);
        }

        var renamed = renaming.Changes.Single(change => change.Old == subject).New;
        FixedFields.Check(subject, renamed, snapshot.Agents);
        return new(
            [.. ObjectWrites.Of(renaming.Changes), .. Requests(snapshot, from, to)],
            [.. renaming.Changes.Select(change => new AuditChange { Old = change.Old, New = change.New })],
            (revision, _) => new RenameResponse
            {
                Object = renamed.Reference(),
                References = { renaming.Changes.Where(one => one.Old != subject).Select(one => one.New.Reference()) },
                InstanceName = renamed.Resource?.InstanceName ?? "",
                Revision = revision,
            });
    }

    private static Object? Find(ClusterSnapshot snapshot, string name) =>
        snapshot.Find(Object.SpecOneofCase.Resource, name) ?? snapshot.Find(Object.SpecOneofCase.Group, name);

    private static void Check(ClusterSnapshot snapshot, Object subject, string to)
    {
        if (!ObjectNames.IsValid(to))
        {
            throw CallErrors.Invalid($"new_name: '{to}': expected {ObjectNames.Expected}");
        }

        if (Find(snapshot, to) is { } other)
        {
            throw CallErrors.Invalid($"new_name: '{to}': {other.Title()} has this name");
        }

        if (InstanceNameChanges.MayBeActive(snapshot, to))
        {
            throw CallErrors.Precondition($"the deleted resource {to} may still be active, and must be stopped first");
        }

        if (snapshot.Restarts.Values.Any(restart => restart.Resource == subject.Name() ||
            restart.Copies.Any(copy => InstanceNames.ResourceOf(copy.Instance) == subject.Name())))
        {
            throw CallErrors.Precondition($"a restart of {subject.Name()} is pending: repeat when it has ended");
        }

        if (subject.Resource is null)
        {
            return;
        }

        // The second half of a migration, and the notifications that follow an action, would be dispatched under the
        // old name.
        if (ActiveState.Anywhere(snapshot)
            .FirstOrDefault(pair => InstanceNames.ResourceOf(pair.Key.Resource) == subject.Name() &&
            pair.Value is not { Pending: PendingOrder.Unspecified, MigratedTo: "", ExpectedFrom: "" })
                is { Value: not null } busy)
        {
            throw CallErrors.Precondition(
                $"an action on {subject.Name()} is under way on {busy.Key.Node}: repeat when it has ended");
        }
    }

    /// <summary>
    /// What operators have asked for continues under the new name; what the leader has dispatched under the old one
    /// does not begin.
    /// </summary>
    private static IEnumerable<RequestOp> Requests(ClusterSnapshot snapshot, string from, string to)
    {
        yield return Tables.Renames.Put(from, new Empty());
        if (snapshot.Moves.TryGetValue(from, out var move))
        {
            yield return Tables.Moves.Delete(from);
            yield return Tables.Moves.Put(to, move);
        }
        foreach (var (at, cleanup) in snapshot.Cleanups.Where(
            pair => InstanceNames.ResourceOf(pair.Key.Resource) == from))
        {
            yield return Tables.Cleanups.Delete(at);
            yield return Tables.Cleanups.Put(new(at.Node, to + at.Resource[from.Length..]), cleanup);
        }
        var due = snapshot.Resources.OfResources(resource => resource == from)
            .Where(pair => Refreshes.IsDue(snapshot, pair.Key, pair.Value));
        foreach (var write in Refreshes.Writes([.. due.Select(pair => pair.Key with { Resource = to }).Distinct()]))
        {
            yield return write;
        }
    }
}
