using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Core.Attributes;
using Microkernel.Core.Drivers;
using Microkernel.Core.State;
using Microkernel.Core.Threading;
using Microkernel.Core.Throttling;
using Microkernel.Driver.V1;

namespace Microkernel.Core.Resources;

/// <summary>One call of an agent.</summary>
/// <param name="Action">What it shall do.</param>
/// <param name="OperationId">Unique to the operation, the same in each retry.</param>
/// <param name="Timeout">The driver ends it after this.</param>
internal sealed record AgentCall(ResourceAction Action, string OperationId, TimeSpan Timeout)
{
    /// <summary>The leader's authority; null for a look, and when the node acts by itself.</summary>
    public FencingToken? Token { get; init; }

    /// <summary>How long the driver may have to wait for an earlier action before this one begins.</summary>
    public TimeSpan Wait { get; init; }

    /// <summary>Time between two; zero for what does not recur.</summary>
    public TimeSpan Interval { get; init; }

    /// <summary>For a monitor: how thoroughly the agent looks.</summary>
    public uint Depth { get; init; }

    /// <summary>The other node of a migration.</summary>
    public string Peer { get; init; } = "";

    /// <summary>What a notification tells, and what an action on an instance carries of the others.</summary>
    public IReadOnlyDictionary<string, string> Notification { get; init; } = new Dictionary<string, string>();
}

/// <summary>Calls agents through their drivers, and passes them the cluster state that they may query.</summary>
internal sealed class AgentCaller(
    DriverRegistry drivers, ActionThrottle throttle, DriverMetrics metrics, ClusterTracker tracker,
    AttributeWriter attributes,
    OperationRecorder recorder, NodeIdentity self, TimeProvider time)
{
    /// <summary>How much longer than the agent's own timeout a driver's answer is waited for.</summary>
    private static readonly TimeSpan AnswerMargin = TimeSpan.FromSeconds(5);

    /// <summary>Calls an agent as soon as this host can bear it, and waits for its end.</summary>
    /// <exception cref="RpcException">No driver runs such agents, or it did not answer.</exception>
    public async Task<ExecuteResponse> CallAsync(ResourceDefinition definition, AgentCall call, CancellationToken ct)
    {
        using var turn = await throttle.EnterAsync(UrgencyOf(call), ct);
        using var lease = await drivers.UseAsync(
            registry => registry.ActiveFor(definition.Agent), definition.InstanceName, ct)
            ?? throw new NoDriverException(self.Node, definition.Agent);
        var driver = lease.Driver;
        var request = RequestOf(definition, call, driver);
        var began = time.GetTimestamp();
        var outcome = "unanswered";
        try
        {
            var response = await driver.Resources.ExecuteAsync(
                request, deadline: time.DeadlineAfter(call.Wait + call.Timeout + AnswerMargin), cancellationToken: ct);
            outcome = response.Outcome.ToString();
            (response.Reason, response.Output) = (Told(response.Reason), Told(response.Output));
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
    /// What a driver says goes into logs and the store: printable, and no longer than the protocol has it.
    /// </summary>
    private static string Told(string text)
    {
        var printable = PrintableText.Of(text);
        return printable.Length <= OutputTail.TextBytesMax ? printable : printable[..OutputTail.TextBytesMax] + "...";
    }

    private static ActionUrgency UrgencyOf(AgentCall call) => call.Action switch
    {
        ResourceAction.Start or ResourceAction.MigrateTo or ResourceAction.MigrateFrom or ResourceAction.Reload =>
            ActionUrgency.Soon,
        ResourceAction.Monitor => call.Interval > TimeSpan.Zero ? ActionUrgency.Recurring : ActionUrgency.Look,
        _ => ActionUrgency.AtOnce,
    };

    private ExecuteRequest RequestOf(ResourceDefinition definition, AgentCall call, DriverConnection driver)
    {
        // Asked before the snapshot is taken: that has it all, and may have more.
        var taken = attributes.StoredOf(driver.Name);
        var snapshot = tracker.Current;
        var request = new ExecuteRequest
        {
            OperationId = call.OperationId,
            Token = call.Token,
            DriverGeneration = driver.Generation,
            Resource = definition.InstanceName,
            SpecGeneration = definition.Generation,
            Agent = definition.Agent,
            Action = call.Action,
            Timeout = Duration.FromTimeSpan(call.Timeout),
            PeerNode = call.Peer,
            Nodes = { AgentClusterView.Of(snapshot, definition, self.Node, call.Peer) },
        };
        if (request.Nodes.FirstOrDefault(node => node.Name == self.Node) is { } own)
        {
            own.AttributesTaken = taken;
        }

        request.Parameters.Add(definition.Parameters.ToDictionary());
        request.SecretParameters.Add(definition.SecretParameters.ToDictionary());
        foreach (var (name, value) in CloneMeta.Of(snapshot, definition, call.Action, self.Node))
        {
            request.Meta[name] = value;
        }

        foreach (var (name, value) in call.Notification)
        {
            request.Meta[name] = value;
        }

        if (call.Interval > TimeSpan.Zero)
        {
            request.Meta["interval"] = ((long)call.Interval.TotalMilliseconds).ToString(CultureInfo.InvariantCulture);
        }

        if (call.Depth > 0)
        {
            request.Meta["check-level"] = call.Depth.ToString(CultureInfo.InvariantCulture);
        }

        return request;
    }
}
