using Grpc.Core;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.SelfFencing;

internal sealed partial class WatchdogFeeder
{
    /// <summary>How long the store may take to learn that the watchdog is no longer counted on.</summary>
    private static readonly TimeSpan ReportTimeout = TimeSpan.FromSeconds(4);

    private bool _isWithdrawn;

    /// <summary>A node that runs nothing and whose core has ended is as good as reset.</summary>
    private bool MayDisarm => _isWithdrawn || local.MaybeActive().Count == 0;

    /// <summary>
    /// An orderly stop leaves resources running, as for an upgrade. The watchdog is stopped only once nobody counts on
    /// it any more: a node whose report still names it, or whose grant was revoked, would be taken for reset.
    /// </summary>
    private async Task DisarmAsync(IWatchdogDevice device, CancellationToken ct)
    {
        await WithdrawAsync(ct);
        if (!MayDisarm)
        {
            LogLeftArmed(logger, device.Timeout.TotalSeconds, "the cluster still relies on it to fence this node");
            return;
        }
        try
        {
            if (!device.Disarm())
            {
                LogLeftArmed(logger, device.Timeout.TotalSeconds, "its driver cannot be stopped (nowayout)");
                return;
            }

            _device = null;
            note.Take();
            LogDisarmed(logger);
        }
        catch (IOException e)
        {
            LogLeftArmed(logger, device.Timeout.TotalSeconds, e.Message);
        }
    }

    /// <summary>Takes the watchdog out of this node's report, unless the leader has revoked the grant first.</summary>
    private async Task WithdrawAsync(CancellationToken ct)
    {
        if (!suspension.IsInForce && SelfFencePolicy.IsAwaited(tracker.Current, self.Node))
        {
            return;
        }

        _report = null;
        _isWithdrawn |= suspension.IsInForce;
        Changed?.Invoke();
        using var timeout = new CancellationTokenSource(ReportTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            if (MayDisarm || !await HandBackGrantAsync(limit.Token))
            {
                return;
            }

            var snapshot = await tracker.WaitUntilAsync(
                now => now.Reports.GetValueOrDefault(self.Node)?.Watchdog is null
                    && now.Arbiter.Use == ArbiterUse.Unspecified,
                limit.Token);

            // A revocation is either in this snapshot, or fails because the report has changed.
            _isWithdrawn = !SelfFencePolicy.IsAwaited(snapshot, self.Node);
        }
        catch (OperationCanceledException)
        {
            // The store has not learnt it in time, so the watchdog stays armed.
        }
    }

    /// <summary>Retries until it is cancelled, so that an election at this moment does not reset the host.</summary>
    private async Task<bool> HandBackGrantAsync(CancellationToken ct)
    {
        while (SelfFencePolicy.IsFenceDevice(tracker.Current, self.Node))
        {
            try
            {
                return await grants.HandBackAsync(ct);
            }
            catch (RpcException)
            {
                await Task.Delay(ReportTimeout / 20, time, ct);
            }
        }

        return true;
    }
}
