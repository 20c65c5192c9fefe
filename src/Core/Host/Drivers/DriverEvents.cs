using Microkernel.Core.Drivers.Swapping;
using Microkernel.Kernel;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Core.Drivers;

/// <summary>Records what happens to drivers as events of the cluster.</summary>
internal sealed class DriverEvents(EventRecorder events, NodeIdentity self)
{
    public void SwapEnded(string driver, string from, string to, SwapResult result)
    {
        if (!result.Swapped)
        {
            Record(driver, "DriverSwapFailed", Severity.Warning,
                $"was not replaced, the old one stays active: {result.Reason}");
            return;
        }

        var took = result.Steps.Aggregate(TimeSpan.Zero, (sum, step) => sum + step.Duration);
        Record(driver, "DriverSwapped", Severity.Info, $"was replaced while it worked: version {from} by {to}",
            ("from", from), ("to", to), ("duration_ms", EventFactory.Milliseconds(took)));
    }

    public void Ended(string driver, string reason, TimeSpan wait)
    {
        var ms = EventFactory.Milliseconds(wait);
        Record(
            driver, "DriverEnded", Severity.Warning, $"{reason}; it is started again in {DurationText.Measured(wait)}",
            ("wait_ms", ms));
    }

    private void Record(string driver, string code, Severity severity, string what, params (string, string)[] more) =>
        events.Record(EventFactory.About(
            "Node", self.Node, code, severity, $"driver {driver} on {self.Node} {what}",
            [("driver", driver), .. more]));
}
