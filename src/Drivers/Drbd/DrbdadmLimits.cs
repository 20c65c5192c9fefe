using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// drbdadm kills a program of its own after 5 s, or 121 s for some, which only the host's global section can change. On
/// a busy host that would overrule the operation's timeout, so a command that it has cut short is run again.
/// </summary>
internal static class DrbdadmLimits
{
    /// <summary>Runs a command that can be repeated at any step, until it ends by itself or time is up.</summary>
    public static async Task<ToolResult> OutlastAsync(
        this HostTool drbdadm, CancellationToken deadline, params IReadOnlyList<string> arguments)
    {
        while (true)
        {
            var result = await drbdadm.TryRunAsync(deadline, arguments);
            if (result.ExitCode == 0 || !result.Output.Contains("did not terminate within", StringComparison.Ordinal))
            {
                return result;
            }
        }
    }
}
