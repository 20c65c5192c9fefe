using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>Looks at the links of addresses every second, and less often at all that costs more.</summary>
internal sealed class OcfHostCheck(BootCheck boot, FailureWatch watch, TimeProvider time) : IHostCheck
{
    private readonly Carriers _carriers = new(time);
    private readonly Dictionary<string, Look> _looks = [];

    public bool Concerns(string agent) => ServiceAddress.IsAgent(agent) || boot.Concerns(agent);

    public async ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken)
    {
        var address = ServiceAddress.Of(resource.Agent, resource.Parameters);
        var definition = $"{resource.Agent} {resource.IsPlainClone} {string.Join(' ', resource.Parameters.Values)}";
        var look = _looks.TryGetValue(resource.Name, out var last) && last.Definition == definition ? last : null;
        if (look is null || time.GetElapsedTime(look.Time) >= boot.Interval)
        {
            var found = boot.Concerns(resource.Agent) ? await boot.CheckAsync(resource, cancellationToken) : new();
            // A host may give up its own address while the link is down.
            look = new(definition, time.GetTimestamp(), found, address?.FindLink() ?? look?.Link);
            _looks[resource.Name] = look;
        }

        if (address is null)
        {
            return look.Boot;
        }

        var obstacle = look.Link is null ? null : _carriers.Against(look.Link);
        var problem = watch.AwaitsLink(resource.Name)
            || (obstacle is { Code: Carriers.Unreachable } && address.IsPresent)
            ? new ResourceProblem(
                Carriers.Unreachable,
                $"Clients cannot reach {address.Ip}, because {obstacle?.Reason ?? "it has gone with its link"}.",
                $"Check the cable and the switch. To see why it does not move: mkctl why {resource.Name}")
            {
                IsCritical = true,
            }
            : null;
        return new(obstacle) { Attribute = ResourceProblem.Attribute(resource.Name, problem) };
    }

    private sealed record Look(string Definition, long Time, HostFindings Boot, string? Link);
}
