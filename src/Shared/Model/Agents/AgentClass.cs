namespace Microkernel.Model.Agents;

/// <summary>The first part of an agent's name, such as "ocf". It says which driver runs the agent.</summary>
public static class AgentClass
{
    /// <summary>Returns the class of an agent.</summary>
    public static string Of(string agent) => agent.Split(':', 2)[0];
}
