using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.EtcdGateway;

/// <summary>A gateway as a resource: the cluster keeps its credentials and orders it before its clients.</summary>
internal sealed class GatewayAgent(Gateways gateways) : IResourceAgent
{
    public string Name => "etcd:gateway";

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(new Agent
    {
        Name = Name,
        Summary = "etcd's JSON API on 127.0.0.1, for one user and one prefix of the cluster's store",
        Parameters =
        {
            Text("prefix", "How all keys begin that the user may reach, such as /service/main/."),
            Text("user", "The name with which clients sign in."),
            new Parameter(Text("password", "Their password.")) { Secret = true },
            new Parameter(Text("leader-key", "A promotable clone is promoted on the node that this key names."))
            {
                Required = false,
            },
            new Parameter
            {
                Name = "port",
                Summary = "The TCP port.",
                Type = ParameterType.Integer,
                DefaultValue = $"{GatewaySettings.PortDefault}",
            },
        },
        Actions = { "start stop monitor promote demote".Split(' ').Select(name => new AgentAction { Name = name }) },
    });

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        var settings = GatewaySettings.Read(parameters);
        // Only a warning: the request names no resource, so it may be that gateway itself with a new prefix.
        var warnings = gateways.RivalsOf(settings).Select(rival => new ParameterProblem
        {
            Parameter = "port",
            Message = $"{rival} listens on port {settings.Port}; any other gateway needs a port of its own",
            Warning = true,
        });
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([.. warnings]);
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        try
        {
            await ChangeAsync(operation, cancellationToken);
            return (gateways.Serve(operation.Resource), operation.Action) switch
            {
                ({ IsPromoted: true }, _) => new(Outcome.Ok, ResourceState.Promoted),
                (not null, _) => new(Outcome.Ok, ResourceState.Started),
                (null, ResourceAction.Stop) => new(Outcome.Ok, ResourceState.Stopped),
                (null, ResourceAction.Monitor) => new(Outcome.NotRunning, ResourceState.Stopped),
                _ => new(Outcome.Failed, ResourceState.Stopped, "it is not running"),
            };
        }
        catch (IOException e)
        {
            return new(Outcome.Failed, ResourceState.Failed, e.Message);
        }
        catch (RpcException e)
        {
            return e.StatusCode == StatusCode.Unimplemented
                ? new(Outcome.FailedEverywhere, ResourceState.Stopped, "this cluster has an external etcd: use that")
                : new(Outcome.Failed, ResourceState.Stopped, $"the store does not answer: {e.Status.Detail}");
        }
    }

    private async Task ChangeAsync(ResourceOperation operation, CancellationToken ct)
    {
        var resource = operation.Resource;
        switch (operation.Action)
        {
            case ResourceAction.Start when gateways.Serve(resource) is null:
                var settings = GatewaySettings.Read(operation.Parameters);
                await gateways.ReadAsync(settings.Prefix, ct);
                gateways.Save(resource, settings);
                break;
            case ResourceAction.Stop:
                gateways.Remove(resource);
                break;
            case ResourceAction.Promote or ResourceAction.Demote when gateways.Serve(resource) is { } running:
                gateways.Save(resource, running with { IsPromoted = operation.Action == ResourceAction.Promote });
                break;
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-resume":
                await ResumeAsync(operation, ct);
                break;
            case ResourceAction.MigrateTo or ResourceAction.MigrateFrom or ResourceAction.Reload:
                throw new ResourceActionException(Outcome.FailedHere, $"{Name} has no action {operation.Action}");
        }
    }

    private async Task ResumeAsync(ResourceOperation order, CancellationToken ct)
    {
        var settings = gateways.Serve(order.Resource) ?? throw new ResourceActionException("it is not running");
        var leader = order.Meta.GetValueOrDefault("leader", "");
        if (settings.LeaderKey is not null && leader.Length > 0 && order.Nodes.All(node => node.Name != leader))
        {
            throw new ResourceActionException($"leader: got \"{leader}\", expected the name of a node");
        }

        var last = LastLeaders.OfCluster(order);
        var isThere = order.Nodes.Any(
            node => node.Name == last && node.State is ResourceState.Started or ResourceState.Promoted);
        if (last is not null && last != leader && (isThere || leader.Length == 0))
        {
            throw new ResourceActionException(
                $"{last} is the last leader that a running gateway has seen, so other members may lack its newest "
                + $"data. Use --leader {last}; another is accepted only while {last} is offline or in standby");
        }

        await gateways.ResumeAsync(settings, leader, ct);
    }

    private static Parameter Text(string name, string summary) =>
        new() { Name = name, Summary = summary, Type = ParameterType.String, Required = true };
}
