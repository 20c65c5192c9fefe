using System.Diagnostics.Metrics;
using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen.Events;

/// <summary>
/// What the host has and what its guests use: told as attributes of the node, for rules and people, and as metrics.
/// </summary>
internal sealed class HypervisorFacts : IDisposable
{
    private const double BytesPerMiB = 1024 * 1024;

    private readonly Meter _meter = new("Microkernel.Xen");
    private readonly IStatePublisher _state;
    private readonly ResourceWatch<string> _watch;
    private readonly Crashes _crashes;
    private readonly HostCapacity _capacity;
    private IReadOnlyList<DomainEntry> _domains = [];
    private HypervisorInfo? _host;
    private IReadOnlyList<AttributeChange> _capacities = [];

    public HypervisorFacts(IStatePublisher state, ResourceWatch<string> watch, Crashes crashes, HostCapacity capacity)
    {
        (_state, _watch, _crashes, _capacity) = (state, watch, crashes, capacity);
        // Labels: domain, state.
        _meter.CreateObservableGauge("microkernel_xen_domain_state",
            () => Measure(domain => 1, domain => new("state", domain?.State ?? "absent")),
            description: "1 for the state that a domain is in.");
        // Labels: domain.
        _meter.CreateObservableGauge("microkernel_xen_domain_memory_bytes",
            () => Measure(domain => (domain?.MemoryMiB ?? 0) * BytesPerMiB), description: "Memory that a domain has.");
        // Labels: domain.
        _meter.CreateObservableGauge("microkernel_xen_domain_vcpus",
            () => Measure(domain => domain?.Vcpus ?? 0), description: "Processors that a domain has.");
        // Labels: domain.
        _meter.CreateObservableCounter("microkernel_xen_domain_cpu_seconds_total",
            () => Measure(domain => domain?.ProcessorSeconds ?? 0),
            description: "Processor time that a domain has used since it was started.");
        // Not by the state: the cluster clears a crashed domain away before anybody looks.
        // Labels: domain.
        _meter.CreateObservableCounter("microkernel_xen_domain_crashes_total",
            () => from name in _watch.Resources.Union(_crashes.Names)
                  select new Measurement<int>(_crashes.Of(name), [new("domain", name)]),
            description: "Crashes of a domain that were seen since the driver started.");
        _meter.CreateObservableGauge("microkernel_xen_memory_free_bytes",
            () => _host is { } host
                ? [new Measurement<double>(host.FreeMiB * BytesPerMiB)]
                : Array.Empty<Measurement<double>>(),
            description: "Memory of the host that no domain has.");
    }

    /// <summary>Checks again.</summary>
    /// <exception cref="ResourceActionException">Xen does not answer.</exception>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        _domains = await Xl.ListAsync(cancellationToken);
        foreach (var domain in _domains)
        {
            _crashes.Note(domain);
        }

        _host = await Xl.InfoAsync(cancellationToken);
        Tell("xen-memory-total", _host.TotalMiB);
        Tell("xen-memory-free", _host.FreeMiB);
        Tell("xen-cpus", _host.Processors);
        // What guests were promised, dom0 left out: processors may be promised more than once.
        Tell("xen-vcpus-used", _domains.Where(domain => !domain.IsDom0).Sum(domain => domain.Vcpus));
        _capacities =
        [
            .. _capacity.Of(_host, _domains, Dom0Memory.IsGiven(_host))
                .Select(one => Attribute($"capacity:{one.Name}", one.Amount)),
        ];
        foreach (var capacity in _capacities)
        {
            _state.Publish(capacity);
        }
    }

    /// <summary>
    /// Returns what the host has for guests, to go with a probe's result: Xen may have come up since the last look, and
    /// a guest must not be placed before this is known.
    /// </summary>
    public async Task<IReadOnlyList<AttributeChange>> CapacitiesAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (_capacities.Count == 0)
            {
                await RefreshAsync(cancellationToken);
            }
        }
        catch (ResourceActionException)
        {
            // The probe has its answer, and a start checks the memory itself.
        }

        return _capacities;
    }

    public void Dispose() => _meter.Dispose();

    private static AttributeChange Attribute(string name, long value) =>
        new() { Name = name, Value = value.ToString(CultureInfo.InvariantCulture) };

    private void Tell(string name, long value) => _state.Publish(Attribute(name, value));

    // By name: a domain that is declared and missing is there with 0.
    private IEnumerable<Measurement<double>> Measure(
        Func<DomainEntry?, double> value, Func<DomainEntry?, KeyValuePair<string, object?>>? label = null) =>
        from name in _watch.Resources
        let domain = _domains.FirstOrDefault(domain => domain.Name == name)
        select new Measurement<double>(
            value(domain), [new("domain", name), .. label is null ? [] : new[] { label(domain) }]);
}
