using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Bonding.Kernel;
using Microkernel.Drivers.Bonding.Settings;
using Microkernel.Drivers.Bonding.Setup;
using Microkernel.Drivers.Bonding.Watching;

namespace Microkernel.Drivers.Bonding;

/// <summary>Keeps one kind of interface as it is declared.</summary>
internal sealed class InterfaceAgent(
    InterfaceKind kind, Agent catalogue, ResourceWatch<InterfaceSettings> watch, StartedResources started,
    IDriverSession session) : IResourceAgent
{
    public string Name => catalogue.Name;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => ValueTask.FromResult(catalogue);

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var settings = SettingsReader.Read(
            kind, new ParameterReader(operation.Parameters, operation.Node), operation.Resource);
        return operation.Action switch
        {
            ResourceAction.Start or ResourceAction.Reload =>
                await StartAsync(operation.Resource, settings, cancellationToken),
            ResourceAction.Stop => await StopAsync(operation.Resource, settings, cancellationToken),
            ResourceAction.Monitor => Monitor(operation.Resource, settings),
            _ => new ResourceResult(
                Outcome.FailedEverywhere, ResourceState.Unspecified,
                $"{Name} has no action {operation.Action}".ToLowerInvariant()),
        };
    }

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        // Without a device its name would be that of the resource, which is not known here.
        var settings = SettingsReader.Read(kind, new ParameterReader(parameters, session.Node), "validation");
        return Task.FromResult<IReadOnlyList<ParameterProblem>>(
            [.. InterfaceChecks.Find(settings).Select(problem => new ParameterProblem { Message = problem })]);
    }

    private async Task<ResourceResult> StartAsync(
        string resource, InterfaceSettings settings, CancellationToken cancellationToken)
    {
        await new InterfaceSetup(settings).ApplyAsync(started.Find(resource), cancellationToken);
        started.Add(resource, settings);
        return Look(resource, settings);
    }

    private async Task<ResourceResult> StopAsync(
        string resource, InterfaceSettings settings, CancellationToken cancellationToken)
    {
        watch.Remove(resource);
        // A stop of what was never started here takes nothing away that is somebody else's.
        if (settings.RemoveOnStop && started.Find(resource) is not null && new KernelInterface(settings.Device).Exists)
        {
            await IpRoute.Ip.ChangeAsync($"link delete dev {settings.Device}", cancellationToken);
        }

        started.Remove(resource);
        return new ResourceResult(Outcome.Ok, ResourceState.Stopped)
        {
            Attributes =
            [
                new AttributeChange { Name = InterfaceStatus.AttributeOf(settings.Device) },
                ResourceProblem.Attribute(resource, null),
            ],
        };
    }

    private ResourceResult Monitor(string resource, InterfaceSettings settings) =>
        started.Find(resource) is not null
            ? Look(resource, settings)
            : new ResourceResult(Outcome.NotRunning, ResourceState.Stopped, "it was not started here");

    private ResourceResult Look(string resource, InterfaceSettings settings)
    {
        watch.Set(resource, settings);
        return InterfaceStatus.Of(settings).ToResult();
    }
}
