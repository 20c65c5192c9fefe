using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Drills;
using Microkernel.Api.Objects;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>Applies, reads and deletes objects.</summary>
internal sealed class ObjectServiceImpl(
    ClusterTracker tracker, ObjectWriter writer, ResourceRenamer renamer, DrillWarnings drill, AuditTrail trail,
    ManifestParser manifests, FenceCorrections corrections, TimeProvider time)
    : ObjectService.ObjectServiceBase
{
    public override async Task<ApplyResponse> Apply(ApplyRequest request, ServerCallContext context)
    {
        CheckCount("objects", request.Objects.Count);
        if (request.Prune.Count > 0)
        {
            CheckCount("prune", request.Prune.Count);
        }

        ResourceScope.Of(Caller.Of(context), tracker.Current)?.Confine(request);
        RequestLimits.Check(request);
        request.Force |= CutOverRule.IsTrialOfImport(request, tracker.Current);
        if (corrections.Takes(request))
        {
            var kept = await corrections.KeepAsync(request, trail.Begin(context, "", ""), context.CancellationToken);
            AuditInterceptor.MarkWritten(context);
            return kept;
        }

        var before = tracker.Current;
        Plan? plan = null;
        var response = await writer.ApplyAsync(
            request, trail.Begin(context, "", ""), context.CancellationToken, admitted => plan = admitted);
        AuditInterceptor.MarkWritten(context);
        var changed = request.Objects
            .Where((_, at) => response.Results[at].Change != ApplyResult.Types.Change.Unchanged).ToList();
        if (!request.DryRun && changed.Exists(one => one is { FenceDevice: not null } or { FencingLevel: not null }))
        {
            await FirstDeviceChecks.WaitAsync(tracker, before, response.Revision, time, context.CancellationToken);
        }

        if (request.Prune.Count > 0 || (changed.Count > 0 && !PreviewScopes.IsNeedless(before, plan, changed)))
        {
            var warnings = await drill.FindAsync(
                response.Revision, request.DryRun ? request.Objects : [], request.DryRun ? request.Prune : [],
                PreviewScopes.Of(tracker.Current, plan, changed, request.Prune), context.CancellationToken);
            response.Warnings.Add(warnings);
            response.FieldWarnings.Add(warnings.Select(FieldWarnings.General));
        }

        return response;
    }

    public override async Task<DeleteResponse> Delete(DeleteRequest request, ServerCallContext context)
    {
        CheckCount("objects", request.Objects.Count);
        Plan? plan = null;
        var response = await writer.DeleteAsync(
            request.Objects, request.DryRun, trail.Begin(context, "", ""), context.CancellationToken, request.Force,
            admitted => plan = admitted, request.PreviewDigest);
        AuditInterceptor.MarkWritten(context);
        response.Warnings.Add(await drill.FindAsync(
            response.Revision, [], request.DryRun ? request.Objects : [],
            PreviewScopes.Of(tracker.Current, plan, [], request.Objects), context.CancellationToken));
        return response;
    }

    public override async Task<RenameResponse> Rename(RenameRequest request, ServerCallContext context)
    {
        var response = await renamer.RenameAsync(request, trail.Begin(context, "", ""), context.CancellationToken);
        AuditInterceptor.MarkWritten(context);
        return response;
    }

    public override Task<ReadManifestsResponse> ReadManifests(
        ReadManifestsRequest request, ServerCallContext context) =>
        manifests.ReadAsync(request.Text, context.CancellationToken);

    public override Task<GetResponse> Get(GetRequest request, ServerCallContext context)
    {
        var kind = ObjectWriter.KindOf(request.Kind);
        var found = tracker.Current.Find(kind.Case, request.Name)
            ?? throw CallErrors.NotFound($"{kind.Name} '{request.Name}' is not declared");
        return Task.FromResult(new GetResponse { Object = Redaction.WithoutSecrets(found) });
    }

    public override Task<ListResponse> List(ListRequest request, ServerCallContext context)
    {
        var snapshot = tracker.Current;
        var response = new ListResponse { Revision = snapshot.Revision };
        response.Objects.Add(Of(snapshot, request.Kind).Select(Redaction.ToSend));
        return Task.FromResult(response);
    }

    public override async Task Watch(
        WatchRequest request, IServerStreamWriter<WatchResponse> responseStream, ServerCallContext context)
    {
        var ct = context.CancellationToken;
        try
        {
            var sent = new Dictionary<string, Object>();
            var synced = false;
            while (true)
            {
                var snapshot = tracker.Current;
                var now = Of(snapshot, request.Kind).ToDictionary(ObjectCodec.Key);
                foreach (var (key, found) in now)
                {
                    if (sent.TryGetValue(key, out var before) && before.Metadata.Revision == found.Metadata.Revision)
                    {
                        continue;
                    }

                    await responseStream.SendAsync(new WatchResponse
                    {
                        Change = WatchResponse.Types.Change.Put,
                        Object = Redaction.WithoutSecrets(found),
                        Revision = found.Metadata.Revision,
                    }, ct);
                }
                foreach (var (_, gone) in sent.Where(pair => !now.ContainsKey(pair.Key)))
                {
                    await responseStream.SendAsync(new WatchResponse
                    {
                        Change = WatchResponse.Types.Change.Deleted,
                        Object = AuditContents.NameOf(gone, generation: 0),
                        Revision = snapshot.Revision,
                    }, ct);
                }

                if (!synced)
                {
                    await responseStream.SendAsync(new WatchResponse
                    {
                        Change = WatchResponse.Types.Change.Synced,
                        Revision = snapshot.Revision,
                    }, ct);
                }

                sent = now;
                synced = true;
                await tracker.WaitUntilAsync(next => next.Objects != snapshot.Objects, ct);
            }
        }
        catch (OperationCanceledException)
        {
            // The caller ended the stream.
        }
    }

    private static IEnumerable<Object> Of(ClusterSnapshot snapshot, string kind) => kind.Length == 0
        ? snapshot.Objects.Values.OrderBy(found => found.KindName(), StringComparer.Ordinal)
        : snapshot.OfKind(ObjectWriter.KindOf(kind).Case);

    private static void CheckCount(string field, int count)
    {
        if (count is 0 or > Limits.Objects)
        {
            throw CallErrors.Invalid($"{field}: {count} entries: expected 1 to {Limits.Objects}");
        }
    }
}
