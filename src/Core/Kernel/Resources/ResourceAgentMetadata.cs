using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using static Microkernel.Driver.V1.ParameterPatterns;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Caches the agent metadata that the core acts on. It is fetched when a resource is probed, so that a start does not
/// wait for it.
/// </summary>
internal sealed class ResourceAgentMetadata(DriverRegistry drivers, KernelContext context, TimeProvider time)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Longest time that an action is held up for the agent's description.</summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    /// <summary>Advice beyond this is taken for "no limit", which no cluster can wait for.</summary>
    private static readonly TimeSpan AdviceMax = TimeSpan.FromHours(24);

    private readonly Dictionary<string, Task> _asking = [];
    private readonly Dictionary<string, Agent> _described = [];

    /// <summary>
    /// Parameters that an agent takes without a restart, sorted, with * for any text; none where it has not said.
    /// </summary>
    public IEnumerable<string> ReloadableOf(string agent) => _described.TryGetValue(agent, out var described)
        ? described.Parameters.Where(parameter => parameter.Reloadable).SelectMany(NamesOf)
            .Order(StringComparer.Ordinal)
        : [];

    /// <summary>The longest timeout that an agent advises for an action; zero where it has not said.</summary>
    public TimeSpan AdviceOf(string agent, Order kind)
    {
        var name = ResourceOutcome.Name(ActionKindMap.Of(kind).Action);
        var advised = _described.GetValueOrDefault(agent)?.Actions.Where(action => action.Name == name)
            .Max(action => action.Timeout?.ToTimeSpan()) ?? default;
        return advised < AdviceMax ? advised : AdviceMax;
    }

    /// <summary>Asks an agent's driver, unless its answer is there, and waits for a moment at most.</summary>
    /// <param name="agent">The agent.</param>
    /// <param name="again">Asks in any case: a unit's timeouts change with its file.</param>
    public async Task FetchAsync(string agent, bool again = false)
    {
        if (!again && _described.ContainsKey(agent))
        {
            return;
        }

        if (_asking.GetValueOrDefault(agent) is not { IsCompleted: false })
        {
            _asking[agent] = AskAsync(agent);
            context.Spawn(_asking[agent]);
        }

        // After the timeout, what was known before counts.
        await _asking[agent].WaitAsync(WaitMax, time).Ended();
    }

    private async Task AskAsync(string agent)
    {
        if (drivers.ActiveFor(agent) is not { } driver)
        {
            return;
        }

        try
        {
            var response = await driver.Control.DescribeAgentAsync(
                new DescribeAgentRequest { Agent = agent }, deadline: time.DeadlineAfter(CallTimeout));
            _described[agent] = response.Agent ?? new Agent();
        }
        catch (RpcException)
        {
            // The action itself reports an agent or a driver that is missing.
        }
    }
}
