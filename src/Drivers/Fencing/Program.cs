using System.CommandLine;
using Microkernel.Driver;

namespace Microkernel.Drivers.Fencing;

/// <summary>The program <c>microkernel-driver-fencing</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var agentDirectories = new Option<string[]>("--agent-dir")
        {
            Description =
                "Directory of fence agents (programs named fence_*). May be given several times; the first match wins.",
            HelpName = "DIR",
            DefaultValueFactory = _ => ["/usr/sbin"],
        };

        var externalDirectories = new Option<string[]>("--external-dir")
        {
            Description = "Directory of external STONITH plugins. May be given several times; the first match wins.",
            HelpName = "DIR",
            DefaultValueFactory = _ => ["/usr/lib/stonith/plugins/external", "/usr/lib64/stonith/plugins/external"],
        };

        var passedVariables = new Option<string[]>("--pass-env")
        {
            Description =
                "Environment variable to pass on to fence agents, such as https_proxy or AWS_PROFILE. May be given "
                + "several times. On each node, set the variable in /etc/default/microkernel-driver-fencing, add a "
                + "line such as 'OPTIONS=\"--pass-env https_proxy\"', and restart the service. The value is masked in "
                + "what agents print. STONITH plugins and resource agents do not get it.",
            HelpName = "NAME",
            DefaultValueFactory = _ => [],
        };

        var builder = new DriverHostBuilder("fencing", "Runs fence agents for Microkernel.");
        builder.AddOption(agentDirectories);
        builder.AddOption(externalDirectories);
        builder.AddOption(passedVariables);
        builder.AddFencing(setup => new FenceAgentClass(
            setup.Value(agentDirectories), setup.Value(externalDirectories), setup.Session, setup.Time)
        {
            Environment = new(setup.Value(passedVariables)),
        });
        return await builder.AllowIdle().RunAsync(args);
    }
}
