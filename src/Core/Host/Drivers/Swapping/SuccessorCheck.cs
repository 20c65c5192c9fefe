using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Core.Drivers.Swapping;

/// <summary>Checks that a new driver instance supports all that the old one does.</summary>
internal static class SuccessorCheck
{
    /// <summary>Checks it; what it says for people.</summary>
    /// <exception cref="SwapFailedException">It cannot.</exception>
    public static async Task<string> CheckAsync(
        DriverConnection old, DriverConnection successor, IReadOnlyList<AdoptedResource> resources, TimeSpan timeout,
        TimeProvider time, CancellationToken ct)
    {
        if (successor.State != DriverState.Observer || successor.Handshake is not { } after)
        {
            throw new SwapFailedException(
                $"instance {successor.InstanceName} is {successor.State.ToString().ToLowerInvariant()}: "
                    + $"{successor.Reason}");
        }

        var before = old.Handshake!;
        // The way back to the previous release stays open; the status reports the checks and jobs that it lacks.
        if (Missing(before.Capabilities.Where(one => one != Capability.Checks), after.Capabilities) is { } capability)
        {
            throw new SwapFailedException($"version {after.Version} lacks the capability {capability}");
        }

        if (Missing(before.AgentClasses.Where(one => one != "schedule"), after.AgentClasses) is { } agentClass)
        {
            throw new SwapFailedException($"version {after.Version} lacks the agents of class '{agentClass}'");
        }

        try
        {
            var health = (await successor.Control.GetHealthAsync(
                new GetHealthRequest(), deadline: time.DeadlineAfter(timeout), cancellationToken: ct)).Health;
            if (health?.State is null or Health.Types.State.Unspecified or Health.Types.State.Unhealthy)
            {
                throw new SwapFailedException(
                    $"version {after.Version} is not healthy: {string.Join("; ", health?.Problems ?? [])}");
            }

            if (resources.Count > 0)
            {
                var agents = (await successor.Control.ListAgentsAsync(
                    new ListAgentsRequest(), deadline: time.DeadlineAfter(timeout * 2), cancellationToken: ct)).Agents;
                // Not every agent is listed, as an init script by its path or a unit made of a template.
                foreach (var agent in resources.Select(resource => resource.Agent).Except(agents))
                {
                    if (!await HasAsync(successor, agent, timeout, time, ct))
                    {
                        throw new SwapFailedException(
                            $"version {after.Version} lacks the agent {agent}, which runs here");
                    }
                }
            }
        }
        catch (RpcException e)
        {
            throw new SwapFailedException($"instance {successor.InstanceName} does not answer: {e.Reason()}");
        }
        return $"version {before.Version} to {after.Version}, protocol {after.ProtocolVersion}";
    }

    private static async Task<bool> HasAsync(
        DriverConnection driver, string agent, TimeSpan timeout, TimeProvider time, CancellationToken ct)
    {
        try
        {
            await driver.Control.DescribeAgentAsync(
                new DescribeAgentRequest { Agent = agent }, deadline: time.DeadlineAfter(timeout),
                cancellationToken: ct);
            return true;
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.NotFound or StatusCode.FailedPrecondition)
        {
            // What does not describe itself is there, too.
            return e.StatusCode == StatusCode.FailedPrecondition;
        }
    }

    private static string? Missing<T>(IEnumerable<T> wanted, IEnumerable<T> there)
    {
        var lacking = wanted.Except(there).ToList();
        return lacking.Count == 0 ? null : $"{lacking[0]}";
    }
}
