using Microkernel.Driver;

namespace Microkernel.Drivers.Xen;

/// <summary>Finds the guests that xendomains starts when this host boots.</summary>
internal sealed class AutostartCheck(IDriverSession session) : IHostCheck
{
    public TimeSpan Interval => TimeSpan.FromSeconds(10);

    public ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken)
    {
        var file = new ParameterReader(resource.Parameters, session.Node).Required("config");
        return new(new HostFindings(BootRemedy: new GuestAutostart().XenRemedy(file)));
    }
}
