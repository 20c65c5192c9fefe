using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Xen;

/// <summary>Finds the guests that xendomains starts when this host boots.</summary>
internal sealed class AutostartCheck(IDriverSession session) : IHostCheck, IConflictCheck
{
    public TimeSpan Interval => TimeSpan.FromSeconds(10);

    public ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken) =>
        new(new HostFindings(BootRemedy: RemedyFor(resource)));

    public Task<FindConflictsResponse> FindAsync(
        IReadOnlyList<CheckedResource> resources, CancellationToken cancellationToken)
    {
        var conflicts =
            from resource in resources
            let remedy = RemedyFor(resource)
            where remedy is not null
            select (resource.Name, $"the host also starts it at boot: {remedy}");
        return Task.FromResult(new FindConflictsResponse { Conflicts = { conflicts.ToDictionary() } });
    }

    private string? RemedyFor(CheckedResource resource) =>
        new ParameterReader(resource.Parameters, session.Node).Text("config") is { } file
            ? new GuestAutostart().XenRemedy(file)
            : null;
}
