using Microkernel.Driver;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>Adds to the failure of a service how it has ended, and what it has logged last.</summary>
internal static class UnitFailure
{
    /// <summary>The recovery waits for the explanation.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private static readonly HostTool Journal = new("journalctl", "systemd", Patience);

    /// <summary>The lines go into the output, which only administrators can read.</summary>
    public static async Task<ResourceResult> ExplainAsync(ResourceResult failure, string service, SystemdBus bus)
    {
        using var limit = new CancellationTokenSource(Patience);
        try
        {
            var ending = await bus.ReadEndingAsync(service, limit.Token);
            failure = failure with { Reason = $"{service} {ending.Text}; see 'journalctl -u {service}'" };
            var lines = await Journal.RunAsync(
                limit.Token, $"--unit={service}", "--boot", "--lines=15", "--output=cat", "--quiet", "--no-pager");
            return failure with { Output = lines[Math.Max(0, lines.Length - OutputTail.TextBytesMax)..].Trim() };
        }
        catch (Exception e) when (e is DBusExceptionBase or OperationCanceledException or ResourceActionException)
        {
            return failure;
        }
    }
}
