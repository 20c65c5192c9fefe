using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.EtcdGateway.Patroni;

namespace Microkernel.EtcdGateway;

/// <summary>A gateway as a resource: the cluster keeps its credentials and orders it before its clients.</summary>
internal sealed class GatewayAgent(Gateways gateways, DriverSetup setup) : IResourceAgent
{
    /// <summary>A switchover includes a checkpoint, and a failover may have to wait for a lease.</summary>
    private static readonly TimeSpan RoleTimeout = TimeSpan.FromMinutes(3);

    private readonly PasswordChanges _passwords = new(setup.Time);

    public static AgentTraits Traits { get; } = new() { ElectsPrimary = true };

    public string Name => "etcd:gateway";

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(new Agent
    {
        Name = Name,
        Traits = Traits,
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
        Actions =
        {
            "start stop monitor notify".Split(' ').Select(name => new AgentAction { Name = name }),
            new AgentAction { Name = "promote", Timeout = RoleTimeout.ToDuration() },
            new AgentAction { Name = "demote", Timeout = RoleTimeout.ToDuration() },
        },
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
                // The recovery restarts what depends on the gateway, which ends that server.
                (not null, ResourceAction.Monitor) when gateways.HasAbandonedPrimary(operation.Resource) => new(
                    Outcome.Failed, ResourceState.Failed,
                    "Patroni has let its lease expire here, and its PostgreSQL may still run as a primary"),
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
                await gateways.Core.ReadAsync([settings.LeaderKeyOrDefault], ct);
                gateways.Save(resource, settings);
                break;
            case ResourceAction.Stop:
                gateways.Remove(resource);
                _passwords.Forget(resource);
                break;
            case ResourceAction.Promote or ResourceAction.Demote when gateways.Serve(resource) is { } running:
                await SwitchOverAsync(operation, running, ct);
                gateways.Save(resource, running with { IsPromoted = operation.Action == ResourceAction.Promote });
                await gateways.FollowStoreAsync(resource, ct);
                break;
            case ResourceAction.Monitor when operation.Meta.ContainsKey("history") && gateways.Serve(resource) is null:
                gateways.ReportLastLeader(resource);
                break;
            case ResourceAction.Monitor when setup.Session.IsActive && gateways.Serve(resource) is { } running:
                gateways.ChoresOf(resource).IsManaged = operation.Meta.GetValueOrDefault("is-managed") != "false";
                if (_passwords.Apply(operation, running) is { } changed)
                {
                    gateways.Save(resource, changed);
                }

                break;
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-resume":
                await ResumeAsync(operation, ct);
                break;
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") is DatabaseCommands.Restart
                or DatabaseCommands.AcceptLoss or DatabaseCommands.Reset or DatabaseCommands.Forget:
                var served = gateways.Serve(resource) ?? throw new ResourceActionException("it is not running");
                var keys = await Election.ReadAsync(served, gateways.Core, ct);
                await new DatabaseCommands(served, gateways.Core, keys).RunAsync(operation, ct);
                break;
            case ResourceAction.MigrateTo or ResourceAction.MigrateFrom or ResourceAction.Reload:
                throw new ResourceActionException(Outcome.FailedHere, $"{Name} has no action {operation.Action}");
        }
    }

    private async Task SwitchOverAsync(ResourceOperation operation, GatewaySettings settings, CancellationToken ct)
    {
        var isPromotion = operation.Action == ResourceAction.Promote;
        var successor =
            isPromotion ? operation.Node : operation.Meta.GetValueOrDefault("notify_promote_uname", "").Trim();
        var handsOver = successor != operation.Node && RunsOn(operation, successor);
        if (settings.LeaderKey is null || !(isPromotion || handsOver))
        {
            return;
        }

        var switchover = new Switchover(settings, gateways.Core, setup.Time)
        {
            From = isPromotion ? null : operation.Node,
        };
        var failure = await switchover.RunAsync(
            successor, leader => !isPromotion || RunsOn(operation, leader), operation.Timeout * 0.7, ct);
        // A failed demotion would stop the primary. The promotion that follows it asks again, and fails.
        if (failure is not null && isPromotion)
        {
            throw new ResourceActionException(failure);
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

        LastLeaders.RequireNewest(order, leader);
        await new PrefixHistory(settings, gateways.Core.Channel).ResumeAsync(leader, gateways.Core.OptionsOf(ct));
    }

    private static bool RunsOn(ResourceOperation operation, string name) => operation.Nodes.Any(
        node => node.Name == name && node.State is ResourceState.Started or ResourceState.Promoted);

    private static Parameter Text(string name, string summary) =>
        new() { Name = name, Summary = summary, Type = ParameterType.String, Required = true };
}
