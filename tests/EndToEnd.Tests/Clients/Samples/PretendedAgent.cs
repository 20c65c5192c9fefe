using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Clients.Tests.Samples;

/// <summary>Stands in for an agent of DRBD or libvirt. A guest named "broken" fails to start.</summary>
internal sealed class PretendedAgent(string name) : IResourceAgent
{
    private readonly ConcurrentDictionary<string, bool> _running = [];

    public string Name => name;

    public bool Runs(string resource) => _running.GetValueOrDefault(resource);

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken)
    {
        string[] parameters = ["on.n1.address", "pool", "size", "promoted-by", "image", "source", "memory", "volumes"];
        return ValueTask.FromResult(new Agent
        {
            Name = name,
            Parameters = { parameters.Select(one => new Parameter { Name = one, Type = ParameterType.String }) },
        });
    }

    public Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken) =>
        Task.FromResult(operation.Meta.GetValueOrDefault("command") == "admin-measure"
            ? new ResourceResult(Outcome.Ok, ResourceState.Started, "2048")
            : Act(operation.Action, operation.Resource));

    private ResourceResult Act(ResourceAction action, string resource)
    {
        if ((action, resource) is (ResourceAction.Start, "broken"))
        {
            return new(Outcome.Failed, ResourceState.Stopped, "no bootable disk");
        }

        if (action is ResourceAction.Start or ResourceAction.Stop)
        {
            _running[resource] = action == ResourceAction.Start;
        }

        return Runs(resource)
            ? new(Outcome.Ok, ResourceState.Started) { Attributes = AttributesOf(resource) }
            : new(action == ResourceAction.Monitor ? Outcome.NotRunning : Outcome.Ok, ResourceState.Stopped);
    }

    private AttributeChange[] AttributesOf(string resource) => name switch
    {
        "drbd:pool" => [new() { Name = $"pool:{resource}", Value = "100000 100000" }],
        "drbd:volume" => [new() { Name = $"promotion:{resource}", Value = "10000" }],
        _ => [],
    };
}
