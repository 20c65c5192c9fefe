using System.Diagnostics.Metrics;
using Microkernel.Driver;
using Microkernel.Drivers.Bonding.Settings;

namespace Microkernel.Drivers.Bonding.Watching;

/// <summary>What the driver measures of links, read from the kernel when somebody asks.</summary>
internal sealed class BondingMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Bonding");
    private readonly ResourceWatch<InterfaceSettings> _watch;

    public BondingMetrics(ResourceWatch<InterfaceSettings> watch)
    {
        _watch = watch;
        // Labels: bond, link.
        _meter.CreateObservableGauge("microkernel_bonding_link_up",
            () => Measure(InterfaceKind.Bond, "bond", link => link.IsUp ? 1 : 0),
            description: "1 while the link of a bond can carry traffic, 0 while it cannot.");
        // Labels: bond, link.
        _meter.CreateObservableGauge("microkernel_bonding_link_active",
            () => Measure(InterfaceKind.Bond, "bond", link => link.IsActive ? 1 : 0),
            description: "1 for the links of a bond that carry traffic now.");
        // Labels: bond, link.
        _meter.CreateObservableCounter("microkernel_bonding_link_failures_total",
            () => Measure(InterfaceKind.Bond, "bond", link => link.Failures),
            description: "How often the link of a bond was lost, as the kernel counts.");
        // Labels: bridge, link.
        _meter.CreateObservableGauge("microkernel_bonding_bridge_link_up",
            () => Measure(InterfaceKind.Bridge, "bridge", link => link.IsUp ? 1 : 0),
            description: "1 while a declared port of a bridge has a link, 0 while it has none.");
    }

    public void Dispose() => _meter.Dispose();

    private IEnumerable<Measurement<long>> Measure(InterfaceKind kind, string label, Func<LinkStatus, long> value) =>
        from settings in _watch.Resources
        where settings.Kind == kind
        from link in InterfaceStatus.Of(settings).Links
        select new Measurement<long>(value(link), new(label, settings.Device), new("link", link.Name));
}
