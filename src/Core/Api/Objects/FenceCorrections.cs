using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>
/// Lets one of two nodes correct a fence device that it needs in order to get its quorum back. The node uses the
/// correction at once, and stores it as soon as it can.
/// </summary>
internal sealed class FenceCorrections(
    ClusterTracker tracker, ObjectWriter writer, FenceDeviceClient devices, IQuorum quorum, EventRecorder events,
    PeerTable peers, KernelContext kernel) : Controller
{
    private const string Kept = "there is no quorum: this node fences with the change now, and stores it when it has "
        + "a quorum again. Repeat the change if its core restarts before that";

    private (ApplyRequest Request, AuditRecord? Audit)? _pending;

    /// <summary>Whether a request can only be carried out in this way.</summary>
    public bool Takes(ApplyRequest request) => quorum is { HasQuorum: false, Pair.Other: var other }
        && peers.Find(other)?.Change is not { State: Driver.V1.PeerState.Heard, CoreAttached: true, Deaf: false }
        && request.Prune.Count == 0 && request.Objects.All(IsOfFencing);

    /// <exception cref="RpcException">UNAVAILABLE: it would switch something else.</exception>
    public Task<ApplyResponse> KeepAsync(ApplyRequest request, AuditRecord? audit, CancellationToken ct) =>
        kernel.InvokeAsync(async () =>
        {
            var before = tracker.Current;
            var all = request.Clone();
            all.Objects.Add(
                _pending?.Request.Objects.ExceptBy(request.Objects.Select(ObjectCodec.Key), ObjectCodec.Key) ?? []);
            var (after, answer) = await kernel.OffloadAsync(() => writer.ValidateAsync(before, all, ct));
            if (!TargetsOf(before).SequenceEqual(TargetsOf(after)))
            {
                throw CallErrors.Unavailable(
                    "there is no quorum, and no running host with which to check another address, outlet or agent. "
                    + "Change only the password, or switch the host off by hand and use 'mkctl fence confirm'");
            }

            if (!request.DryRun)
            {
                _pending = (all, audit);
                devices.Corrections = all.Objects.Select(ObjectCodec.Key)
                    .ToDictionary(key => key, key => after.Objects[key]);
                Wake();
            }

            return new ApplyResponse
            {
                Results = { answer.Results.Take(request.Objects.Count) },
                Warnings = { Kept },
                FieldWarnings = { FieldWarnings.General(Kept) },
            };
        });

    public override void Watch(Triggers on) => on.Quorum();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (_pending is not var (request, audit) || !quorum.HasQuorum)
        {
            return null;
        }

        try
        {
            await kernel.OffloadAsync(() => writer.ApplyAsync(request, audit, ct));
        }
        catch (RpcException e) when (e.StatusCode != StatusCode.Unavailable)
        {
            var first = request.Objects[0];
            events.Record(EventFactory.About(
                first.KindName(), first.Name(), "CorrectionDropped", Severity.Warning,
                $"the change of {first.Title()} without a quorum could not be stored: {e.Status.Detail}"));
        }

        if (ReferenceEquals(_pending?.Request, request))
        {
            _pending = null;
            devices.Corrections = new Dictionary<string, Object>();
        }

        return null;
    }

    private bool IsOfFencing(Object wanted) => wanted.SpecCase switch
    {
        Kind.FenceDevice or Kind.FencingLevel => true,
        Kind.Secret => tracker.Current.OfKind(Kind.FenceDevice)
            .Any(device => device.FenceDevice.SecretParameters.Values.Any(one => one.Secret == wanted.Name())),
        _ => false,
    };

    private static IEnumerable<object> TargetsOf(ClusterSnapshot snapshot) =>
        from node in snapshot.Members.Keys
        from step in FencingLevels.StepsOf(snapshot, node)
        let device = snapshot.Find(Kind.FenceDevice, step.Device)?.FenceDevice
        select (object)(step, FenceTrust.KeyOf(snapshot, node, step), device?.Agent, device?.TrustAgent);
}
