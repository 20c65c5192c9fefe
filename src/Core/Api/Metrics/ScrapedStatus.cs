using System.Diagnostics.Metrics;
using Microkernel.Api.StatusReporting;
using Microkernel.V1;

namespace Microkernel.Api.Metrics;

/// <summary>The status for one scrape, built once for all its gauges.</summary>
internal sealed class ScrapedStatus(StatusBuilder builder)
{
    private volatile GetStatusResponse _status = new();

    public GetStatusResponse Current => _status;

    /// <summary>Measures what only a quorum knows; without one there is no value rather than an old one.</summary>
    public IEnumerable<Measurement<int>> WithQuorum(Func<GetStatusResponse, IEnumerable<Measurement<int>>> measure) =>
        Current is { Quorate: true } now ? measure(now) : [];

    /// <summary>A scrape begins.</summary>
    public async Task RenewAsync() => _status = await builder.BuildAsync();
}
