using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Ocf.CheckAgents;

namespace Microkernel.Drivers.Ocf;

/// <summary>Passes if a shell command exits with 0.</summary>
internal sealed class CommandCheck : ICheck
{
    public Agent Description => new()
    {
        Name = "check:command",
        Summary = "Checks that a shell command succeeds",
        Parameters =
        {
            Required("command", "The command, such as pidof haproxy."),
            Optional("user", "Who runs it instead of root, as USER or USER:GROUP. Of USER,USER the first that exists."),
        },
    };

    public CheckRun Prepare(ParameterReader reader, AgentParameters given)
    {
        var command = reader.Required("command");
        return string.IsNullOrWhiteSpace(command)
            ? throw reader.Wrong("command", "a shell command, such as pidof haproxy")
            : new ShellCommand(command, reader.Text("user"), given).RunAsync;
    }
}
