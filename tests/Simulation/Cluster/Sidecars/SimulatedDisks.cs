using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Sidecars;

/// <summary>A host's agents for one pool, its volumes and an md array, with what is on their disks.</summary>
internal sealed class SimulatedDisks(ClusterWorld world, SimulatedHost host) : ResourceService.ResourceServiceBase
{
    /// <summary>The pool's disk; null while it is lost.</summary>
    public string? Disk { get; set; } = "/dev/old";

    public HashSet<string> Volumes { get; } = [];

    public bool Runs(string resource) => host.Active.Contains(resource);

    public override Task<ValidateResponse> Validate(ValidateRequest request, ServerCallContext context) =>
        Task.FromResult(new ValidateResponse());

    public override async Task<ExecuteResponse> Execute(ExecuteRequest request, ServerCallContext context)
    {
        var lacksLegs = request is { Agent: "md:array", Action: ResourceAction.Start }
            && !await HasRecordAsync(request);
        var refusal = lacksLegs ? "too few legs are current" : Act(request);
        var isAbsent = request.Action == ResourceAction.Monitor && !Runs(request.Resource);
        var success = isAbsent ? Outcome.NotRunning : Outcome.Ok;
        var response = new ExecuteResponse
        {
            Outcome = refusal is null ? success : Outcome.Failed,
            Reason = refusal ?? "",
            State = Runs(request.Resource) ? ResourceState.Started : ResourceState.Stopped,
        };
        if (request.Agent == "drbd:pool")
        {
            var space = new AttributeChange { Name = $"pool:{request.Resource}" };
            if (Disk is not null && Runs(request.Resource))
            {
                space.Value = string.Join(' ', Volumes.Select(volume => $"{volume}=8").Prepend("100 50"));
            }

            response.Attributes.Add(space);
        }

        return response;
    }

    /// <summary>Only a repair writes a record here.</summary>
    private async Task<bool> HasRecordAsync(ExecuteRequest request)
    {
        var core = new SimulatedNodes(world, host, TimeProvider.System).To(host.Name);
        var key = ByteString.CopyFromUtf8($"/drivers/md/{request.Resource}");
        return (await new Etcdserverpb.KV.KVClient(core).RangeAsync(new() { Key = key })).Count > 0;
    }

    private string? Act(ExecuteRequest request)
    {
        switch (request.Action, request.Meta.GetValueOrDefault("command"))
        {
            case (ResourceAction.Start, _) when !Runs(request.Resource):
                host.Active.Add(request.Resource);
                Disk ??= request.Parameters.GetValueOrDefault($"on.{host.Name}.disk") == "/dev/new" ? "/dev/new" : null;
                Volumes.UnionWith(request.Agent == "drbd:volume" ? [request.Resource] : []);
                return null;
            case (ResourceAction.Stop, _):
                host.Active.Remove(request.Resource);
                return null;
            case (_, "admin-destroy") when Runs(request.Meta["volume"]):
                return "it is still running";
            case (_, "admin-destroy"):
                Volumes.Remove(request.Meta["volume"]);
                return null;
            case (_, "admin-replace") when Disk is not null:
                return "this host still has a disk";
            case (_, "admin-replace"):
                Disk = request.Meta["disk"];
                return null;
            default:
                return null;
        }
    }
}
