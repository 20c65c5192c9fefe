using Microkernel.Driver;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Guards the units that this node's copy of the configuration names, until the node is online and its probes do that.
/// A host that was fenced may boot and stay cut off for hours.
/// </summary>
internal sealed class EarlyGuards(IDriverSession session, SystemdBus bus, StartPolicy policy, StartGuard guard)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private Task _guarding = Task.CompletedTask;

    public void Begin()
    {
        if (_guarding.IsCompleted && session.CoreSocket.Length > 0)
        {
            _guarding = Task.Run(GuardUntilOnlineAsync);
        }
    }

    private async Task GuardUntilOnlineAsync()
    {
        while (session.IsActive && !await GuardAsync(CancellationToken.None))
        {
            await Task.Delay(Interval);
        }
    }

    /// <summary>Returns whether nothing is left to do.</summary>
    private async Task<bool> GuardAsync(CancellationToken ct)
    {
        try
        {
            var (units, isOnline) = await policy.ListAsync(ct);
            var isChanged = false;
            foreach (var unit in units)
            {
                var withParts = await bus.ReadWithPartsAsync(unit, ct);
                isChanged |= session.IsActive && guard.WriteUnlessStarted(withParts);
            }

            if (isChanged)
            {
                await bus.ReloadAsync(ct);
            }

            return isOnline;
        }
        catch (DBusExceptionBase)
        {
            return false;
        }
    }
}
