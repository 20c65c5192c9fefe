using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Audit;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Store;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>Changes declared objects: validated as a whole with what exists, then all or none.</summary>
internal sealed class ObjectWriter(
    ClusterTracker tracker, StateWriter writer, SecretVault vault, AgentChecker agents, AgentTraitsLookup traits,
    Admission admission, AuditTrail trail, TimeProvider time)
{
    /// <summary>Two writers that meet try again; more often than this something else is wrong.</summary>
    private const int TriesMax = 10;

    public async Task<ApplyResponse> ApplyAsync(ApplyRequest request, AuditRecord? audit, CancellationToken ct)
    {
        RefuseTwice(request.Objects);
        var prunedKeys = PrunedKeys(request);
        for (var attempt = 0; attempt < TriesMax; attempt++)
        {
            var snapshot = tracker.Current;
            var response = new ApplyResponse();
            var changes = new List<RequestOp>();
            var after = snapshot.Objects.ToBuilder();
            var changed = new List<Object>();
            foreach (var wanted in request.Objects)
            {
                var (next, change) = new ObjectMerger(vault, time).Merge(snapshot, wanted);
                response.Results.Add(new ApplyResult { Object = wanted.Reference(), Change = change });
                if (change == ApplyResult.Types.Change.Unchanged)
                {
                    continue;
                }

                // A caller that gives the revision has read the object, and takes away what is missing on purpose.
                if (wanted.Metadata?.Revision is null or 0 && snapshot.Find(next.SpecCase, next.Name()) is { } old &&
                    RemovedFields.Find(old, next) is { } removed)
                {
                    response.Warnings.Add(removed);
                }

                after[ObjectCodec.Key(next)] = next;
                changed.Add(next);
                changes.Add(StateWriter.Put(ObjectCodec.Key(next), next));
            }
            var gone = prunedKeys.Where(after.Remove).Select(key => snapshot.Objects[key]).ToList();
            response.Results.Add(request.Prune.Select(one =>
                new ApplyResult { Object = one, Change = ApplyResult.Types.Change.Deleted }));
            changes.AddRange(Deleting(snapshot, gone));
            var learnt = await traits.FindNewAsync(snapshot, changed, ct);
            changes.AddRange(learnt.Select(one => StateWriter.Put(StateKeys.AgentTraits + one.Key, one.Value)));
            var planned = snapshot with
            {
                Objects = after.ToImmutable(),
                AgentTraits = snapshot.AgentTraits.SetItems(learnt),
            };
            var problems = ObjectValidator.ValidateChange(
                snapshot.Objects.Values, [.. after.Values], changed, planned.Agents);
            if (problems.Count > 0)
            {
                throw ValidationErrors.Exception(problems);
            }

            changes.AddRange(InstanceNameChanges.Writes(snapshot, changed));
            response.Warnings.Add(WarningsOf(snapshot, planned));
            var (refused, doubts) = await agents.CheckAsync(snapshot, changed, request.Strict, ct);
            if (refused.Count > 0)
            {
                throw ValidationErrors.Exception(refused);
            }

            response.Warnings.Add(doubts);
            response.Warnings.Add(Warnings.Find([.. after.Values], planned.Agents));
            if (changes.Count > 0)
            {
                changes = await admission.AdmitAsync(snapshot, changes, request.Force, ct);
            }
            if (request.DryRun || changes.Count == 0)
            {
                return response;
            }

            if (await CommitAsync(snapshot, changes, audit, [.. changed.Select(next => new AuditChange
                {
                    Old = snapshot.Objects.GetValueOrDefault(ObjectCodec.Key(next)),
                    New = next,
                }), .. gone.Select(found => new AuditChange { Old = found })], ct) is not { } revision)
            {
                continue;
            }

            response.Revision = revision;
            return response;
        }
        throw new RpcException(new Status(StatusCode.Aborted, "the objects are changed all the time: try again"));
    }

    public async Task<DeleteResponse> DeleteAsync(
        IReadOnlyList<ObjectReference> references, bool dryRun, AuditRecord? audit, CancellationToken ct,
        bool force = false)
    {
        for (var attempt = 0; attempt < TriesMax; attempt++)
        {
            var snapshot = tracker.Current;
            var after = snapshot.Objects.ToBuilder();
            foreach (var reference in references)
            {
                if (!Kinds.TryGet(reference.Kind, out var kind))
                {
                    throw new RpcException(new Status(
                        StatusCode.InvalidArgument, $"kind: '{reference.Kind}': expected one of {Kinds.Names}"));
                }

                if (!after.Remove(ObjectCodec.Key(kind, reference.Name)))
                {
                    throw new RpcException(new Status(
                        StatusCode.NotFound, $"{kind.Name} '{reference.Name}' is not declared"));
                }
            }
            var problems = ObjectValidator.ValidateChange(
                snapshot.Objects.Values, [.. after.Values], [], snapshot.Agents);
            if (problems.Count > 0)
            {
                throw new RpcException(new Status(
                    StatusCode.FailedPrecondition, $"something else refers to it: {problems[0]}"));
            }

            var planned = snapshot with { Objects = after.ToImmutable() };
            var response = new DeleteResponse { Warnings = { WarningsOf(snapshot, planned) } };
            response.Warnings.Add(Warnings.Find([.. after.Values], snapshot.Agents)
                .Except(Warnings.Find([.. snapshot.Objects.Values], snapshot.Agents)));
            var gone = snapshot.Objects.Where(pair => !after.ContainsKey(pair.Key)).Select(pair => pair.Value).ToList();
            var changes = await admission.AdmitAsync(snapshot, Deleting(snapshot, gone), force, ct);
            if (dryRun)
            {
                return response;
            }
            if (await CommitAsync(snapshot, changes, audit, [.. gone.Select(
                found => new AuditChange { Old = found })], ct) is { } revision)
            {
                return new DeleteResponse(response) { Revision = revision };
            }
        }
        throw new RpcException(new Status(StatusCode.Aborted, "the objects are changed all the time: try again"));
    }

    /// <summary>Commits admitted changes, and who made them; null when somebody else was quicker.</summary>
    public async Task<long?> CommitAsync(
        ClusterSnapshot snapshot, List<RequestOp> changes, AuditRecord? audit, IReadOnlyList<AuditChange> made,
        CancellationToken ct)
    {
        if (audit is not null)
        {
            changes.AddRange([.. trail.Writes(audit, made, changes)]);
        }

        // The guard's revision changes with each change of any object, so that what was validated is what is there.
        changes.Add(StateWriter.Put(StateKeys.ObjectsGuard, new Empty()));
        long? revision;
        try
        {
            revision = await writer.TryAsync(
                [StateWriter.AtRevision(StateKeys.ObjectsGuard, snapshot.ObjectsGuardRevision)], changes, ct);
        }
        catch (StoreException e) when (e.Error == StoreError.RequestTooLarge)
        {
            // An external etcd's message says which of its flags to raise.
            throw new RpcException(new Status(StatusCode.InvalidArgument, e.Status.Detail == e.Error.Status.Detail
                ? $"objects: with their keys more than the {writer.RequestBytes} bytes of one change: apply fewer at a time"
                : $"objects: {e.Status.Detail}"));
        }
        if (revision is { } done)
        {
            if (audit is not null)
            {
                trail.Committed(audit, made);
            }

            await tracker.WaitForAsync(done, ct);
        }
        else
        {
            await CatchUpAsync(snapshot, ct);
        }
        return revision;
    }

    /// <summary>Waits until this node has seen the change that got in before.</summary>
    private async Task CatchUpAsync(ClusterSnapshot stale, CancellationToken ct)
    {
        var changed = new Signal();
        tracker.Changed += changed.Set;
        try
        {
            while (tracker.Current.ObjectsGuardRevision == stale.ObjectsGuardRevision)
            {
                await changed.WaitAsync(Timeout.InfiniteTimeSpan, time, ct);
            }
        }
        finally
        {
            tracker.Changed -= changed.Set;
        }
    }

    private static IEnumerable<string> WarningsOf(ClusterSnapshot before, ClusterSnapshot after) =>
        FileChanges.Check(before, after).Concat(
            before.OfKind(Object.SpecOneofCase.Ring).Any() && !after.OfKind(Object.SpecOneofCase.Ring).Any()
                ? ["no Ring is left: without heartbeats the loss of a node is noticed late"]
                : []);

    private static List<RequestOp> Deleting(ClusterSnapshot snapshot, List<Object> gone)
    {
        var changes = gone.ConvertAll(found => StateWriter.Delete(ObjectCodec.Key(found)));
        if (gone.Count > 0 && Deletions.RecordOf(snapshot, gone) is { } deletion)
        {
            changes.Add(StateWriter.Put(StateKeys.Deletion(snapshot.Revision), deletion));
        }

        return changes;
    }

    private static List<string> PrunedKeys(ApplyRequest request)
    {
        var applied = request.Objects.Select(wanted => (wanted.SpecCase, wanted.Name())).ToHashSet();
        return [.. request.Prune.Select(one =>
            Kinds.TryGet(one.Kind, out var kind) && kind.Case != Object.SpecOneofCase.Node
                && !applied.Contains((kind.Case, one.Name))
                ? ObjectCodec.Key(kind, one.Name)
                : throw new RpcException(new Status(
                    StatusCode.InvalidArgument,
                        $"prune: '{one.Kind}/{one.Name}': expected an object that is not among those applied, and no Node")))];
    }

    private static void RefuseTwice(IReadOnlyList<Object> objects)
    {
        var seen = new HashSet<(Object.SpecOneofCase, string)>();
        foreach (var wanted in objects)
        {
            if (!seen.Add((wanted.SpecCase, wanted.Name())))
            {
                throw new RpcException(new Status(StatusCode.InvalidArgument, $"{wanted.Title()} is declared twice"));
            }
        }
    }
}
