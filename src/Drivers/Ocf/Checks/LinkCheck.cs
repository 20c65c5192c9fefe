using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Ocf.CheckAgents;

namespace Microkernel.Drivers.Ocf;

/// <summary>Passes if an interface is up and has a link.</summary>
internal sealed class LinkCheck : ICheck
{
    public Agent Description => new()
    {
        Name = "check:link",
        Summary = "Checks that a network interface has a link",
        Parameters = { Required("interface", "Its name, such as eth0.") },
    };

    public CheckRun Prepare(ParameterReader reader, AgentParameters given)
    {
        var name = reader.Required("interface");
        return _ => Task.FromResult(Look(name));
    }

    private static string? Look(string name)
    {
        try
        {
            return new Cables().HasLink(name) ? null : $"{name} has no link";
        }
        catch (IOException)
        {
            return $"the host has no interface {name}";
        }
    }
}
