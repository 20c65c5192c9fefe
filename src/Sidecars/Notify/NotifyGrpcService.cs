using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Notify.Delivery;
using Microkernel.Notify.Downtimes;
using Microkernel.Notify.Incidents;
using Microkernel.Notify.Scripts;
using Microkernel.Notify.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Notify;

/// <summary>Takes what the core shows of the cluster: incidents become messages, and events go to scripts.</summary>
internal sealed class NotifyGrpcService : NotifyService.NotifyServiceBase, IDisposable
{
    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly IDriverSession _session;
    private readonly TimeProvider _time;
    private readonly StateFile _alone;
    private readonly Failures _failures;
    private readonly OutboxSender _sender;
    private readonly ScriptQueues _scripts;
    private Timestamp? _quorumLost;

    public NotifyGrpcService(DriverSetup setup, string directory)
    {
        (_session, _time) = (setup.Session, setup.Time);
        _alone = new StateFile(directory, setup.Loggers.CreateLogger<StateFile>());
        _failures = new Failures(setup.Loggers.CreateLogger<Failures>());
        _sender = new OutboxSender(
            (receiver, notification) => Senders.SendAsync(receiver, notification, _time, _stop.Token), _failures,
            _time);
        _scripts = new ScriptQueues(_failures, _time, _stop.Token);
        setup.State.Publish(new Health { State = Health.Types.State.Healthy });
    }

    /// <inheritdoc/>
    public override Task<ObserveResponse> Observe(ObserveRequest request, ServerCallContext context)
    {
        _session.RequireActive(request.DriverGeneration);
        lock (_lock)
        {
            _scripts.Add(request);
            if (request.State is null)
            {
                ObserveWithoutQuorum(request);
                return Task.FromResult(new ObserveResponse());
            }
            return Task.FromResult(ObserveWithQuorum(request));
        }
    }

    /// <inheritdoc/>
    public override async Task<TestResponse> Test(TestRequest request, ServerCallContext context)
    {
        if (request.Receiver is not { Spec: { } spec } receiver)
        {
            throw DriverErrors.Invalid("receiver", null, "an Alert");
        }

        var (now, ct) = (_time.GetUtcNow(), context.CancellationToken);
        var result = spec.Script is null
            ? await Senders.SendAsync(
                receiver, NotificationText.Test(_session.Cluster, _session.Node, receiver.Name, now), _time, ct)
            : await AlertScript.RunAsync(receiver, AlertVariables.Test(_session.Node, now), _time, ct);
        _failures.Note(receiver.Name, result);
        if (result.IsDelivered)
        {
            _sender.RetryNow(receiver.Name);
        }

        return result.IsDelivered
            ? new TestResponse { Answer = result.Text }
            : new TestResponse { Failure = result.Text };
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
    }

    private ObserveResponse ObserveWithQuorum(ObserveRequest request)
    {
        var next = request.State.Clone();
        if (_alone.State.Incidents.Count > 0 && !NoQuorum.HandOver(_alone.State, next, _time.GetUtcNow()))
        {
            _alone.Save(new NotifyState());
        }

        DowntimePage? downtimes = null;
        if (request.Status is { } status)
        {
            _sender.Deliver(request.State.Outbox, request.Receivers);
            IncidentTracker.Advance(next, status, [.. HostRestarts.Take(
                next, status, request.Boots), .. request.Events], request.Receivers);
            downtimes = Bookkeeper.Advance(next, status, request.Events, _quorumLost);
        }

        _quorumLost = null;
        var reports = next.Outbox.Select(letter => letter.Notification)
            .ExceptBy(request.State.Outbox.Select(letter => letter.Notification.Id), report => report.Id).ToList();

        // What this node delivered is done, whichever node sends now.
        _sender.Prune(next.Outbox, request.Receivers);
        _failures.Show(next, _session.Node, request.Receivers, sends: request.Status is not null);
        return next.Equals(request.State)
            ? new()
            : new() { State = next, Reports = { reports }, Downtimes = downtimes };
    }

    private void ObserveWithoutQuorum(ObserveRequest request)
    {
        var next = _alone.State.Clone();
        if (request.Status is { } status)
        {
            _quorumLost = status.QuorumLost;
            NoQuorum.Advance(next, status, request.Receivers);
        }

        _sender.Prune(next.Outbox, request.Receivers);
        _alone.Save(next);
        _sender.Deliver(next.Outbox, request.Receivers);
    }
}
