using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Domains;
using Microkernel.Drivers.Xen.Events;
using Microkernel.Drivers.Xen.Migration;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen;

/// <summary>Runs domains of Xen.</summary>
internal sealed class DomainAgent(
    ResourceWatch<string> watch, DomainNames names, HypervisorFacts facts, MigrationTransport transport,
    IDriverSession session) : IResourceAgent
{
    public string Name => DomainCatalogue.Agent.Name;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(DomainCatalogue.Agent);

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var settings = DomainSettings.Read(new ParameterReader(operation.Parameters, operation.Node));
        var resource = operation.Resource;
        switch (operation.Action)
        {
            case ResourceAction.Start:
                var configuration = await DomainConfiguration.ReadAsync(settings, cancellationToken);
                names.Write(resource, configuration.Name);
                var started = await DomainStart.RunAsync(settings, configuration, cancellationToken);
                return Watched(resource, configuration.Name, started);
            case ResourceAction.Stop:
                return await StopAsync(
                    resource, settings, settings.ShutdownTimeout ?? operation.Timeout * 2 / 3, cancellationToken);
            case ResourceAction.Monitor:
                var monitored = await names.FindAsync(resource, settings, cancellationToken);
                var domain = await DomainView.SettledAsync(monitored, cancellationToken);
                return domain.IsGone
                    ? domain.ToResult() with
                    {
                        Utilization = await GuestNeeds.OfFileAsync(settings, cancellationToken),
                        Attributes = await facts.CapacitiesAsync(cancellationToken),
                    }
                    : Watched(resource, monitored, domain.ToResult());
            case ResourceAction.Reload:
                return await DomainChange.RunAsync(
                    resource, await names.FindAsync(resource, settings, cancellationToken), settings,
                    cancellationToken);
            case ResourceAction.MigrateTo:
                return await LeaveAsync(
                    resource, settings, operation.PeerNode, operation.Timeout, cancellationToken);
            case ResourceAction.MigrateFrom:
                var arrived = await names.FindAsync(resource, settings, cancellationToken);
                names.Write(resource, arrived);
                return Watched(resource, arrived, await IncomingMigration.CompleteAsync(arrived, cancellationToken));
            default:
                return new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified,
                    $"{Name} has no action {operation.Action}".ToLowerInvariant());
        }
    }

    public async Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        var settings = DomainSettings.Read(new ParameterReader(parameters, session.Node));
        try
        {
            var configuration = await DomainConfiguration.ReadAsync(settings, cancellationToken);
            var host = await Xl.InfoAsync(cancellationToken);
            return SaveAndRestore.IsNeeded(configuration.Type, host)
                ?
                [
                    new ParameterProblem
                    {
                        Parameter = "config",
                        Warning = true,
                        Message = $"{configuration.Name} is a PV guest, and this hypervisor has no shadow paging: it "
                            + "cannot migrate live. It is saved and restored on the other host, and stands still for "
                            + $"as long as its {configuration.MemoryMiB} MiB take to be copied. With type=\"pvh\" it "
                            + "migrates live.",
                    },
                ]
                : [];
        }
        catch (ResourceActionException e)
        {
            return [new ParameterProblem { Parameter = "config", Message = e.Message }];
        }
    }

    private async Task<ResourceResult> StopAsync(
        string resource, DomainSettings settings, TimeSpan patience, CancellationToken cancellationToken)
    {
        var name = await names.FindAsync(resource, settings, cancellationToken);
        watch.Remove(resource);
        await DomainStop.RunAsync(name, patience, cancellationToken);
        names.Remove(resource);
        return Stopped(resource);
    }

    private async Task<ResourceResult> LeaveAsync(
        string resource, DomainSettings settings, string peer, TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (peer.Length == 0)
        {
            throw new AgentArgumentException("peer_node", "must be given for a migration");
        }

        var name = await names.FindAsync(resource, settings, cancellationToken);
        var host = MigrationTransport.HostOf(settings, peer);
        var configuration = await DomainConfiguration.OfRunningAsync(name, cancellationToken);
        watch.Remove(resource);
        try
        {
            if (SaveAndRestore.IsNeeded(configuration.Type, await Xl.InfoAsync(cancellationToken)))
            {
                await SaveAndRestore.RunAsync(name, host, transport, timeout);
            }
            else
            {
                await LiveMigration.RunAsync(name, host, transport, cancellationToken);
            }
        }
        catch (ResourceActionException)
        {
            watch.Set(resource, name);
            throw;
        }
        names.Remove(resource);
        return Stopped(resource);
    }

    private static ResourceResult Stopped(string resource) =>
        new(Outcome.Ok, ResourceState.Stopped) { Attributes = [ResourceProblem.Attribute(resource, null)] };

    private ResourceResult Watched(string resource, string name, ResourceResult result)
    {
        if (result.State is ResourceState.Started or ResourceState.Failed)
        {
            watch.Set(resource, name);
        }

        return result;
    }
}
