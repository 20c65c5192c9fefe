namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>The environment of fence agents: the minimal one, and those of our variables that are named.</summary>
internal sealed class AgentEnvironment
{
    /// <exception cref="ArgumentException">A name has a value behind it.</exception>
    public AgentEnvironment(params string[] names)
    {
        foreach (var name in names)
        {
            if (name.Split('=') is [var before, _, ..])
            {
                throw new ArgumentException($"--pass-env: got \"{before}=...\", expected a name without its value");
            }

            // One that is not set must not keep the driver from serving the other devices.
            if (Environment.GetEnvironmentVariable(name) is { Length: > 0 } value)
            {
                Variables[name] = value;
                Passed.Add(value);
            }
        }
    }

    public Dictionary<string, string> Variables { get; } = ToolEnvironment.Create();

    /// <summary>The values that were added. They are masked like secrets: a proxy's URL may have a password.</summary>
    public List<string> Passed { get; } = [];
}
