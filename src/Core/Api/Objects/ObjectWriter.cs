using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Planning;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Scheduling.Plans;
using Microkernel.Store;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>A valid change of objects.</summary>
/// <param name="Writes">What makes it.</param>
/// <param name="Objects">What the audit trail says of it.</param>
/// <param name="Answer">Makes the response from the revision, which is 0 if nothing was written.</param>
internal sealed record ObjectChange<T>(
    List<RequestOp> Writes, List<AuditChange> Objects, Func<long, Admitted, T> Answer);

/// <summary>Changes declared objects: validated as a whole with what exists, then all or none.</summary>
internal sealed class ObjectWriter(
    ClusterTracker tracker, StateWriter writer, SecretVault vault, AgentInquiry agents, AgentLookup lookup,
    Admission admission, PlanQuery plans, AuditTrail trail, IKeyValueStore store, TimeProvider time)
{
    /// <summary>Two writers that meet try again; more often than this something else is wrong.</summary>
    private const int TriesMax = 10;

    public Task<ApplyResponse> ApplyAsync(
        ApplyRequest request, AuditRecord? audit, CancellationToken ct, Action<Plan?>? planned = null)
    {
        RefuseTwice(request.Objects);
        var prunedKeys = PrunedKeys(request);
        return ChangeAsync(
            snapshot => PrepareAsync(snapshot, request, prunedKeys, ct), request.DryRun, request.Force, audit, ct,
            planned, request.PreviewDigest);
    }

    /// <summary>Validates objects, and returns the store as they would leave it.</summary>
    public async Task<(ClusterSnapshot After, ApplyResponse Answer)> ValidateAsync(
        ClusterSnapshot snapshot, ApplyRequest request, CancellationToken ct)
    {
        RefuseTwice(request.Objects);
        var change = await PrepareAsync(snapshot, request, [], ct);
        return (snapshot.With(change.Writes), change.Answer(0, new([])));
    }

    public Task<DeleteResponse> DeleteAsync(
        IReadOnlyList<ObjectReference> references, bool dryRun, AuditRecord? audit, CancellationToken ct,
        bool force = false, Action<Plan?>? planned = null, string previewDigest = "") => ChangeAsync(
        snapshot => Task.FromResult(PrepareDeletion(snapshot, references, dryRun)), dryRun, force, audit, ct, planned,
        previewDigest);

    /// <summary>Prepares, admits and commits a change; again if somebody else has changed objects meanwhile.</summary>
    public async Task<T> ChangeAsync<T>(
        Func<ClusterSnapshot, Task<ObjectChange<T>>> prepare, bool dryRun, bool force, AuditRecord? audit,
        CancellationToken ct, Action<Plan?>? planned = null, string previewDigest = "")
    {
        for (var attempt = 0; attempt < TriesMax; attempt++)
        {
            // Without a quorum, a dry run fails as the write would.
            var snapshot = dryRun ? await writer.ReadBarrierAsync(ct) : tracker.Current;
            var change = await prepare(snapshot);
            ObjectsSize.Check(snapshot, change.Objects, store.Space);
            var admitted = change.Writes.Count == 0
                ? new([])
                : await admission.AdmitAsync(snapshot, change.Writes, force, ct, previewDigest: previewDigest);
            planned?.Invoke(admitted.Plan);
            if (dryRun || admitted.Writes.Count == 0)
            {
                return change.Answer(0, admitted);
            }
            if (await CommitAsync(snapshot, admitted.Writes, audit, change.Objects, ct) is { } revision)
            {
                return change.Answer(revision, admitted);
            }
        }
        throw CallErrors.Aborted("the objects are changed all the time: try again");
    }

    /// <exception cref="RpcException">INVALID_ARGUMENT: there is no kind of this name.</exception>
    public static Kind KindOf(string name) =>
        Kinds.TryGet(name, out var kind) ? kind : throw CallErrors.Invalid("kind", name, $"one of {Kinds.Names}");

    private async Task<ObjectChange<ApplyResponse>> PrepareAsync(
        ClusterSnapshot snapshot, ApplyRequest request, List<string> prunedKeys, CancellationToken ct)
    {
        var response = new ApplyResponse();
        var changes = new List<RequestOp>();
        var after = snapshot.Objects.ToBuilder();
        var changed = new List<Object>();
        foreach (var wanted in ObjectMerger.WithoutInitial(snapshot, request.Objects, response.FieldWarnings))
        {
            var (next, change) = new ObjectMerger(vault, time).Merge(snapshot, wanted, response.FieldWarnings);
            response.Results.Add(new ApplyResult
            {
                Object = wanted.Reference(),
                Change = change,
                StaysDisabled = Holds.StaysDisabled(wanted, next),
            });
            if (change == ApplyResult.Types.Change.Unchanged)
            {
                continue;
            }

            // A caller that gives the revision has read the object, and takes away what is missing on purpose.
            if (wanted.Metadata?.Revision is null or 0 && snapshot.Find(next.SpecCase, next.Name()) is { } old &&
                RemovedFields.Find(old, next) is { } removed)
            {
                response.FieldWarnings.Add(removed);
            }

            after[ObjectCodec.Key(next)] = next;
            changed.Add(next);
        }
        var gone = prunedKeys.Where(after.Remove).Select(key => snapshot.Objects[key]).ToList();
        response.Results.Add(request.Prune.Select(one =>
            new ApplyResult { Object = one, Change = ApplyResult.Types.Change.Deleted }));
        AddDisabledRelatives(response, request.Objects, [.. after.Values]);
        var heirs = InheritedHolds.PassOn(snapshot, after, request.Objects);
        response.FieldWarnings.Add(heirs.Select(InheritedHolds.WarningOf));
        changed = [.. heirs.UnionBy(changed, ObjectCodec.Key)];
        changes.AddRange(changed.Select(Put));
        changes.AddRange(Deleting(snapshot, gone, changed));
        var described = await lookup.DescribeAsync(
            snapshot, changed.Select(one => AgentLookup.AgentOf(snapshot, one)).OfType<string>(), ct);
        var learnt = AgentLookup.NewTraits(snapshot, described);
        changes.AddRange(learnt.Select(one => Tables.AgentTraits.Put(one.Key, one.Value)));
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

        changed.ForEach(one => FixedFields.Check(snapshot.Find(one.SpecCase, one.Name()), one, planned.Agents));
        changes.AddRange(InstanceNameChanges.Writes(snapshot, changed));
        response.FieldWarnings.Add(FileChanges.Check(snapshot, planned));
        var found = await agents.AskAsync(snapshot, planned, changed, described, request, ct);
        await RefuseAsync(found, snapshot, changes, request.Strict, ct);
        response.FieldWarnings.Add(found.Warnings);
        response.FieldWarnings.Add(
            Warnings.OfChange(snapshot.Objects.Values, [.. after.Values], request.Objects, planned.Agents));
        response.Warnings.Add(response.FieldWarnings.Select(FieldWarnings.Sentence));
        return new(changes, AuditOf(snapshot, changed, gone), (revision, admitted) => new ApplyResponse(response)
        {
            Revision = revision,
            Obstacles = { AppliedObstacles.Find(request.Objects, planned, admitted.Plan ?? plans.TryPlan(planned)) },
            Assessment = found.Risks.Count == 0
                ? admitted.Assessment
                : new(admitted.Assessment ?? new()) { AcceptedRisks = { found.Risks } },
            AllPlaced = admitted.Plan?.Notices.All(notice => notice.Code != "no-node") == true,
            PreviewDigest = request.DryRun ? admitted.Digest.Value : "",
        });
    }

    /// <summary>A refusal that force would override also names all else that force would accept.</summary>
    private async Task RefuseAsync(
        AgentFindings found, ClusterSnapshot snapshot, List<RequestOp> writes, bool strict, CancellationToken ct)
    {
        if (found.Problems.Count > 0)
        {
            throw ValidationErrors.Exception([.. found.Forcible, .. found.Problems]);
        }

        if (found.Forcible is [var first, ..])
        {
            var forced = await admission.AdmitAsync(snapshot, writes, force: true, ct);
            var risks = forced.Assessment?.AcceptedRisks ?? [];
            var others = risks
                .Select(risk => first with { Path = "spec", Message = $"--force would also accept that {risk}" });
            // Force does not override what a strict check refuses.
            throw ValidationErrors.Exception([.. found.Forcible, .. others], strict ? [] : [.. found.Risks, .. risks]);
        }
    }

    private static void AddDisabledRelatives(ApplyResponse response, IList<Object> applied, List<Object> after)
    {
        var relatives = Holds.DisabledRelatives(applied.Where(one => one.Metadata?.Revision is null or 0), after);
        foreach (var (wanted, result) in applied.Zip(response.Results))
        {
            result.StaysDisabled |= relatives.Contains(wanted.Title());
            response.FieldWarnings.Add(relatives[wanted.Title()].Select(name => FieldWarnings.General(
                $"{wanted.Title()} does not run as declared until 'mkctl enable {name}'")));
        }
    }

    private static ObjectChange<DeleteResponse> PrepareDeletion(
        ClusterSnapshot snapshot, IReadOnlyList<ObjectReference> references, bool dryRun)
    {
        var after = snapshot.Objects.ToBuilder();
        foreach (var reference in references)
        {
            var kind = KindOf(reference.Kind);
            if (!after.Remove(ObjectCodec.Key(kind, reference.Name)))
            {
                throw CallErrors.NotFound($"{kind.Name} '{reference.Name}' is not declared");
            }
        }

        var problems = ObjectValidator.ValidateChange(snapshot.Objects.Values, [.. after.Values], [], snapshot.Agents);
        if (problems.Count > 0)
        {
            throw CallErrors.Precondition(
                $"another object refers to it; first remove the reference in {problems[0].Field}");
        }

        var heirs = InheritedHolds.PassOn(snapshot, after, []);
        var warnings = FileChanges.Check(snapshot, snapshot with { Objects = after.ToImmutable() })
            .Concat(heirs.Select(InheritedHolds.WarningOf))
            .Select(FieldWarnings.Sentence)
            .Concat(Warnings.Find([.. after.Values], snapshot.Agents))
            .Except(Warnings.Find([.. snapshot.Objects.Values], snapshot.Agents)).ToList();
        var gone = snapshot.Objects.Where(pair => !after.ContainsKey(pair.Key)).Select(pair => pair.Value).ToList();
        return new(
            [.. Deleting(snapshot, gone, []), .. heirs.Select(Put)], AuditOf(snapshot, heirs, gone),
            (revision, admitted) => new DeleteResponse
            {
                Warnings = { warnings },
                Revision = revision,
                Assessment = admitted.Assessment,
                PreviewDigest = dryRun ? admitted.Digest.Value : "",
            });
    }

    /// <summary>Commits admitted changes, and who made them; null when somebody else was quicker.</summary>
    private async Task<long?> CommitAsync(
        ClusterSnapshot snapshot, List<RequestOp> changes, AuditRecord? audit, IReadOnlyList<AuditChange> made,
        CancellationToken ct)
    {
        if (audit is not null)
        {
            changes.AddRange([.. trail.Writes(audit, made, changes)]);
        }

        // The guard's revision changes with each change of any object, so that what was validated is what is there.
        changes.Add(Tables.ObjectsGuard.Put(new Empty()));
        long? revision;
        try
        {
            revision = await writer.CommitAsync(
                new Transaction(changes).IfUnchanged(Tables.ObjectsGuard, snapshot), ct);
        }
        catch (StoreException e) when (e.Error == StoreError.RequestTooLarge)
        {
            // An external etcd's message says which of its flags to raise.
            throw CallErrors.Invalid(
                e.Status.Detail == e.Error.Status.Detail
                ? $"objects: with their keys more than the {writer.RequestBytes} bytes of one change: apply fewer at a time"
                : $"objects: {e.Status.Detail}");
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
            await tracker.WaitUntilAsync(now => now.ObjectsGuardRevision != snapshot.ObjectsGuardRevision, ct);
        }
        return revision;
    }

    private static RequestOp Put(Object next) => Tables.Objects.Put(ObjectCodec.Key(next), next);

    private static List<AuditChange> AuditOf(ClusterSnapshot snapshot, List<Object> changed, List<Object> gone) =>
    [
        .. changed.Select(one => new AuditChange { Old = snapshot.Find(one.SpecCase, one.Name()), New = one }),
        .. gone.Select(found => new AuditChange { Old = found }),
    ];

    private static List<RequestOp> Deleting(ClusterSnapshot snapshot, List<Object> gone, List<Object> applied)
    {
        var changes = gone.ConvertAll(found => Tables.Objects.Delete(ObjectCodec.Key(found)));
        if (gone.Count > 0 && Deletions.RecordOf(snapshot, gone) is { } deletion)
        {
            var agents = deletion.Objects.Select(deleted => deleted.Resource?.Agent).OfType<string>().ToHashSet();
            deletion.Successors.Add(
                from one in applied
                where agents.Contains(one.Resource?.Agent ?? "") && snapshot.Find(one.SpecCase, one.Name()) is null
                select one.Name());
            changes.Add(Tables.Deletions.Put(Tables.DeletionKey(snapshot.Revision), deletion));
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
                : throw CallErrors.Invalid(
                    $"prune: '{one.Kind}/{one.Name}': expected an object that is not among those applied, and no Node"))];
    }

    private static void RefuseTwice(IReadOnlyList<Object> objects)
    {
        var seen = new HashSet<(Object.SpecOneofCase, string)>();
        foreach (var wanted in objects)
        {
            if (!seen.Add((wanted.SpecCase, wanted.Name())))
            {
                throw CallErrors.Invalid($"{wanted.Title()} is declared twice");
            }
        }
    }
}
