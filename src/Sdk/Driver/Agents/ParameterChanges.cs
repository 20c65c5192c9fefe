using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>Says which parameters of an agent change while what it runs continues.</summary>
public static class ParameterChanges
{
    /// <summary>Says that the agent's reload takes new values of all parameters but these and secrets.</summary>
    /// <param name="agent">The agent; it must have the action "reload".</param>
    /// <param name="names">Parameters as they are declared, as "device" or "volume.N.disk".</param>
    /// <returns>The agent.</returns>
    public static Agent RestartsOnlyFor(this Agent agent, params IReadOnlyCollection<string> names)
    {
        ArgumentNullException.ThrowIfNull(agent);
        foreach (var parameter in agent.Parameters)
        {
            parameter.Reloadable = !parameter.Secret && !names.Contains(parameter.Name);
        }

        return agent;
    }
}
