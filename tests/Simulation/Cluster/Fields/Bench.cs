using Microkernel.Driver.V1;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Fields;

/// <summary>A call of an agent or a fence device.</summary>
internal sealed record BenchCall<T>(string Node, T Request, long BeganMs)
{
    /// <summary>When it ended; null while it runs.</summary>
    public long? EndedMs { get; set; }
}

/// <summary>
/// Agents and fence devices without moods, for resources of any name and shape. They record every call. Like many real
/// agents, they know a resource only by the name that they are given, unless it has the parameter <c>thing</c>.
/// </summary>
internal sealed class Bench(ClusterWorld world)
{
    private readonly Dictionary<(SimulatedHost Host, int Boot, string Resource), bool> _promoted = [];

    public List<BenchCall<ExecuteRequest>> Calls { get; } = [];

    /// <summary>Calls of fence devices, each under the node that it is about.</summary>
    public List<BenchCall<FenceRequest>> Shots { get; } = [];

    /// <summary>The device whose outlets are off, and feed no host any more.</summary>
    public string? Recabled { get; set; }

    /// <summary>Calls that fail, each once.</summary>
    public List<(string Node, string Resource, ResourceAction Action)> Failures { get; } = [];

    /// <summary>How long a call takes; null: a moment.</summary>
    public Func<ExecuteRequest, int?> Milliseconds { get; set; } = _ => null;

    /// <summary>Attributes that active resources report in addition, or in the place of their scores.</summary>
    public List<(string Node, string Name, string Value)> Attributes { get; } = [];

    /// <summary>What an agent on a node answers instead of acting; null: it acts.</summary>
    public Func<string, ExecuteRequest, ExecuteResponse?> Answer { get; set; } = (_, _) => null;

    /// <summary>What is active on hosts that have power.</summary>
    public IEnumerable<(string Resource, string Node, bool IsPromoted)> Active =>
        from pair in _promoted
        where pair.Key.Host.HasPower && pair.Key.Host.Boots == pair.Key.Boot
        orderby (pair.Key.Resource, pair.Key.Host.Name)
        select (pair.Key.Resource, pair.Key.Host.Name, pair.Value);

    public void StartByHand(SimulatedHost host, string resource) => _promoted[(host, host.Boots, resource)] = false;

    public void Kill(SimulatedHost host, string resource) => _promoted.Remove((host, host.Boots, resource));

    public async Task<ExecuteResponse> ActAsync(SimulatedHost host, ExecuteRequest request, TimeProvider time)
    {
        var call = new BenchCall<ExecuteRequest>(host.Name, request, world.NowMs);
        Calls.Add(call);
        var takes = TimeSpan.FromMilliseconds(
            Milliseconds(request) ?? (request.Action is ResourceAction.Monitor or ResourceAction.Notify ? 10 : 400));
        var timeout = request.Timeout.ToTimeSpan();
        await Task.Delay(takes < timeout ? takes : timeout, time);
        call.EndedMs = world.NowMs;
        var response = takes > timeout ? new ExecuteResponse { Outcome = Outcome.TimedOut, Reason = "not done in time" }
            : Failures.Remove((host.Name, request.Resource, request.Action))
                ? new ExecuteResponse { Outcome = Outcome.Failed, ExitCode = 1 }
            : Answer(host.Name, request) ?? Act(host, request);
        response.Started = Google.Protobuf.WellKnownTypes.Timestamp.FromDateTimeOffset(time.GetUtcNow());
        return response;
    }

    /// <summary>Switches the host that <c>port</c> names, or else the node. The agent's name says how well.</summary>
    public async Task<FenceResponse> FenceAsync(FenceRequest request, TimeProvider time)
    {
        var call = new BenchCall<FenceRequest>(request.Node, request, world.NowMs);
        Shots.Add(call);
        var isOff = request.Action == FenceAction.Off;
        var takes = request.Agent switch
        {
            "fence:fence_dead" => TimeSpan.MaxValue,
            "fence:fence_hanging" when isOff => TimeSpan.MaxValue,
            "fence:fence_slow" => TimeSpan.FromSeconds(3),
            _ => TimeSpan.FromMilliseconds(400),
        };
        var timeout = request.Timeout.ToTimeSpan();
        await Task.Delay(takes < timeout ? takes : timeout, time);
        call.EndedMs = world.NowMs;
        if (takes > timeout)
        {
            return new FenceResponse { Verdict = FenceVerdict.NotVerified, Reason = "it did not answer in time" };
        }

        var target = world.Hosts.FirstOrDefault(
            host => host.Name == request.Parameters.GetValueOrDefault("port", request.Node));
        if (isOff && request.Agent == "fence:fence_broken")
        {
            return new FenceResponse { Verdict = FenceVerdict.NotVerified, Reason = "it still has power" };
        }

        if (request.Device == Recabled)
        {
            return new() { Succeeded = true, Verdict = FenceVerdict.VerifiedOff, Powered = false };
        }

        if (request.Action == FenceAction.Status && target is not null)
        {
            return new() { Succeeded = true, Verdict = FenceVerdict.NotVerified, Powered = target.HasPower };
        }

        if (isOff)
        {
            target?.PowerOff("it is fenced");
        }
        else if (request.Action == FenceAction.On)
        {
            target?.PowerOn();
        }

        var isVerified = isOff && request.Agent != "fence:external/blind";
        return new FenceResponse
        {
            Succeeded = true,
            Verdict = isVerified ? FenceVerdict.VerifiedOff : FenceVerdict.NotVerified,
        };
    }

    private ExecuteResponse Act(SimulatedHost host, ExecuteRequest request)
    {
        var at = (host, host.Boots, request.Parameters.GetValueOrDefault("thing", request.Resource));
        switch (request.Action)
        {
            case ResourceAction.Start or ResourceAction.Promote or ResourceAction.MigrateFrom:
                _promoted[at] = request.Action == ResourceAction.Promote;
                break;
            case ResourceAction.Demote when _promoted.ContainsKey(at):
                _promoted[at] = false;
                break;
            case ResourceAction.Stop or ResourceAction.MigrateTo:
                _promoted.Remove(at);
                break;
        }

        if (!_promoted.TryGetValue(at, out var isPromoted))
        {
            return new ExecuteResponse
            {
                Outcome = request.Action == ResourceAction.Monitor ? Outcome.NotRunning : Outcome.Ok,
                State = ResourceState.Stopped,
            };
        }

        var response = new ExecuteResponse
        {
            Outcome = Outcome.Ok,
            State = isPromoted ? ResourceState.Promoted : ResourceState.Started,
        };
        response.Attributes.Add(Attributes.Where(one => one.Node == host.Name)
            .Select(one => new AttributeChange { Name = one.Name, Value = one.Value }));
        if (request.Meta.GetValueOrDefault("promotable") == "true"
            && response.Attributes.All(one => one.Name != $"promotion:{request.Resource}"))
        {
            // The first host is the best.
            response.Attributes.Add(
                new AttributeChange { Name = $"promotion:{request.Resource}", Value = $"{100 - (10 * host.Id)}" });
        }

        return response;
    }
}
