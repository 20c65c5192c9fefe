using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;

namespace Microkernel.Kernel.Resources;

/// <summary>Calls agents through their drivers, and passes them the cluster state that they may query.</summary>
internal sealed class AgentCaller(
    DriverRegistry drivers, ActionThrottle throttle, DriverMetrics metrics, ClusterTracker tracker,
    AttributeWriter attributes, LocalFiles files, OperationRecorder recorder, NodeIdentity self, TimeProvider time)
{
    /// <summary>An action may continue for ten timeouts, and its driver may count them late.</summary>
    private const int CallsMax = 12;

    /// <summary>How much longer than the agent's own timeout a driver's answer is waited for.</summary>
    private static readonly TimeSpan AnswerMargin = TimeSpan.FromSeconds(5);

    /// <summary>Calls an agent as soon as this host can bear it, and waits for its end.</summary>
    /// <param name="definition">The resource.</param>
    /// <param name="call">Action, operation id, timeout, and what else belongs to this one call.</param>
    /// <param name="wait">How long the driver may have to wait for an earlier action before this one begins.</param>
    /// <param name="ct">Ends the waiting.</param>
    /// <param name="givesWay">Ends only the waiting for other resources' actions.</param>
    /// <exception cref="RpcException">No driver runs such agents, or it did not answer.</exception>
    public async Task<ExecuteResponse> CallAsync(
        ResourceDefinition definition, ExecuteRequest call, TimeSpan wait, CancellationToken ct,
        CancellationToken givesWay = default)
    {
        using var reading = await files.UseAsync(definition, replaced: [], ct);
        using var turn = await throttle.EnterAsync(UrgencyOf(call), ct, givesWay);
        using var lease = await drivers.UseAsync(
            registry => registry.ActiveFor(definition.Agent), definition.InstanceName, ct)
            ?? throw new NoDriverException(self.Node, definition.Agent);
        // A hold may have been set while the action waited for its turn. A migration has to be completed.
        var isRetry = tracker.Current.Resources.GetValueOrDefault(new(self.Node, definition.Name))
            is { State: Node.V1.RecordedState.StopFailed, Pending: Node.V1.PendingOrder.Unspecified };
        if ((call.Token is not null || isRetry) && !tracker.Current.IsManagedOn(definition.Name, self.Node)
            && call.Action is not (ResourceAction.Monitor or ResourceAction.Notify or ResourceAction.MigrateFrom))
        {
            throw new NotBegunException(new Status(StatusCode.FailedPrecondition, "it is no longer managed there"));
        }

        var driver = lease.Driver;
        var request = Completed(call, definition, driver);
        // The host may stand still meanwhile, which its driver does not count against the agent.
        var limit = wait + call.Timeout.ToTimeSpan() + AnswerMargin + tracker.Current.Cluster.Tolerance;
        var began = time.GetTimestamp();
        var outcome = "unanswered";
        try
        {
            var response = await ExecuteAsync(driver, request, limit, ct);
            outcome = response.Outcome.ToString();
            response.Reason = Printable(response.Reason);
            response.Output = Printable(response.Output);
            attributes.Take(driver.Name, response.Attributes);
            recorder.Ended(definition, call, response);
            return response;
        }
        catch (RpcException e)
        {
            recorder.Unanswered(
                definition, call, time.GetUtcNow() - time.GetElapsedTime(began), time.GetElapsedTime(began), e);
            throw;
        }
        finally
        {
            metrics.OperationEnded(
                driver.Name, definition.Agent, call.Action.ToString(), outcome, time.GetElapsedTime(began));
        }
    }

    /// <summary>
    /// Load is not failure: the same request joins an action that is still running, for as long as the driver reports
    /// that its agent waits for a processor, or the host is too busy for the driver to report anything.
    /// </summary>
    private async Task<ExecuteResponse> ExecuteAsync(
        DriverConnection driver, ExecuteRequest request, TimeSpan limit, CancellationToken ct)
    {
        for (var calls = 1; ; calls++)
        {
            try
            {
                var response = await driver.Resources.ExecuteAsync(
                    request, deadline: time.DeadlineAfter(limit), cancellationToken: ct);
                if (!response.Continues || calls == CallsMax)
                {
                    return response;
                }
            }
            catch (RpcException e)
                when (e.StatusCode == StatusCode.DeadlineExceeded && calls < CallsMax && throttle.IsHostSaturated())
            {
                // It is asked again.
            }
        }
    }

    /// <summary>
    /// What a driver says goes into logs and the store: printable, and no longer than the protocol has it.
    /// </summary>
    private static string Printable(string text)
    {
        var printable = PrintableText.Of(text);
        return printable.Length <= OutputTail.TextBytesMax ? printable : printable[..OutputTail.TextBytesMax] + "...";
    }

    private static ActionUrgency UrgencyOf(ExecuteRequest call) => call.Action switch
    {
        ResourceAction.Start or ResourceAction.MigrateTo or ResourceAction.MigrateFrom or ResourceAction.Reload =>
            ActionUrgency.Soon,
        ResourceAction.Monitor => MonitorCalls.IntervalOf(call) is null ? ActionUrgency.Probe : ActionUrgency.Recurring,
        _ => ActionUrgency.AtOnce,
    };

    private ExecuteRequest Completed(ExecuteRequest call, ResourceDefinition definition, DriverConnection driver)
    {
        // Asked before the snapshot is taken: that has it all, and may have more.
        var taken = attributes.StoredOf(driver.Name);
        var snapshot = tracker.Current;
        var request = new ExecuteRequest(call)
        {
            DriverGeneration = driver.Generation,
            Resource = definition.InstanceName,
            SpecGeneration = definition.Generation,
            Agent = definition.Agent,
            Nodes = { AgentClusterView.Of(snapshot, definition, self.Node, call.PeerNode) },
        };
        if (request.Nodes.FirstOrDefault(node => node.Name == self.Node) is { } own)
        {
            own.AttributesTaken = taken;
        }

        request.Parameters.Add(definition.Parameters.ToDictionary());
        request.SecretParameters.Add(definition.SecretParameters.ToDictionary());
        var meta = CloneMeta.Of(snapshot, definition.Name, definition.Cloned, call.Action, self.Node);
        foreach (var (name, value) in meta)
        {
            request.Meta.TryAdd(name, value);
        }

        request.Meta["is-managed"] = snapshot.IsManagedOn(definition.Name, self.Node) ? "true" : "false";
        if (snapshot.DeclarationOf(definition.Name)?.Metadata.Created is { } created)
        {
            request.Meta["created"] = $"{created.Seconds}";
        }

        if (snapshot.History.Id.Length > 0)
        {
            request.Meta["history"] = snapshot.History.Id;
        }

        return request;
    }
}
