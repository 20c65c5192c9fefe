using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>The device that switches the hosts' power, or their storage, on a network of its own.</summary>
internal sealed class SimulatedPowerSwitch(ClusterWorld world, SimulatedDriver driver, HostTime time)
    : FencingService.FencingServiceBase
{
    private readonly FencingTokenGate _tokens = new();
    private readonly Dictionary<string, Task<FenceResponse>> _operations = [];

    public override async Task<FenceResponse> Fence(FenceRequest request, ServerCallContext context)
    {
        // Of a node in maintenance, the device's word is the proof.
        if (request.Action == FenceAction.Status
            && world.Hosts.FirstOrDefault(host => host.Name == request.Node) is { HasPower: false } off
            && world.Hosts.Any(host => host.Core?.Snapshot.HasOwnMaintenance(off.Name) == true))
        {
            world.Truth.Proven(off);
        }

        if (world.Moods.Logins is { } logins && request.Parameters.ContainsKey("ip"))
        {
            var from = world.Hosts.Single(one => one.Drivers.Contains(driver));
            if (await logins.LogInAsync(from, request, time, context.CancellationToken) is { } failure)
            {
                return failure;
            }
        }

        if (world.Moods.Boards is { } boards)
        {
            var host = world.Hosts.Single(one => one.Drivers.Contains(driver));
            var killed = request.EndsWithCall ? context.CancellationToken : default;
            return await boards.RunAgentAsync(host, request, time, killed);
        }

        var answer = await (world.Bench?.FenceAsync(request, time) ?? RunOnceAsync(request));
        return world.Misreading.Of(request.Action, answer);
    }

    /// <summary>As in a real driver, a repeated operation gets the result of the first and switches nothing.</summary>
    private Task<FenceResponse> RunOnceAsync(FenceRequest request) =>
        _operations.GetValueOrDefault(request.OperationId) is { IsFaulted: false } first
            ? first
            : _operations[request.OperationId] = SwitchAsync(request);

    private async Task<FenceResponse> SwitchAsync(FenceRequest request)
    {
        driver.RequireActive(request.DriverGeneration);
        if (request.Token is { } token)
        {
            _tokens.AdmitTerm(token);
            if (request.Action is FenceAction.Off or FenceAction.On)
            {
                _tokens.AdmitStep(token, request.Device);
            }
        }

        var mood = world.Moods.Power;
        await Task.Delay(TimeSpan.FromMilliseconds(100 + world.Random.Next(1500)), time);
        if (mood == PowerMood.Hangs)
        {
            await Task.Delay(request.Timeout.ToTimeSpan(), time);
            return NotVerified("it did not answer in time");
        }

        if (mood == PowerMood.Refuses || (request.Action == FenceAction.On && world.Moods.RefusesPowerOn))
        {
            return new FenceResponse { Verdict = FenceVerdict.Refused, Reason = "it refuses" };
        }

        var target = world.Hosts.FirstOrDefault(host => host.Name == request.Node);
        switch (request.Action)
        {
            case FenceAction.Off or FenceAction.On or FenceAction.Status when target is null:
                return NotVerified("it has no such plug");
            case FenceAction.Off when mood == PowerMood.Late:
                // The caller is told nothing good, and some time later the power goes all the same.
                world.Events.Plan(world.Random.Next(5000), () => SwitchOff(target!, "a slow switch"));
                return NotVerified("it still has power");
            case FenceAction.Off:
                SwitchOff(target!, $"{target!.Name} is fenced");
                world.Truth.Proven(target);
                return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.VerifiedOff };
            case FenceAction.On when world.Has(Hazards.StorageFencing):
                world.Truth.LetIn(target!);
                return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.NotVerified };
            case FenceAction.On:
                target!.PowerOn();
                return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.NotVerified };
            case FenceAction.Status:
                return new FenceResponse
                {
                    Succeeded = true,
                    Verdict = FenceVerdict.NotVerified,
                    Powered = world.Has(Hazards.StorageFencing) ? target!.HasStorage : target!.HasPower,
                };
            default:
                return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.NotVerified };
        }
    }

    /// <summary>A host that shares its outlet goes with it, and is found off by somebody later.</summary>
    private void SwitchOff(SimulatedHost target, string why)
    {
        world.Harm.Fenced(target);
        if (world.Has(Hazards.StorageFencing))
        {
            CutOff(target);
            return;
        }

        foreach (var host in target.Outlet)
        {
            host.PowerOff(why);
            if (host != target)
            {
                world.Events.Plan(1000 + world.HazardRandom.Next(30_000), host.PowerOn);
            }
        }
    }

    /// <summary>The host keeps running until somebody reboots it.</summary>
    private void CutOff(SimulatedHost target)
    {
        world.Tell(target.Name, "is cut from its storage");
        target.HasStorage = false;
        target.After(5000 + world.HazardRandom.Next(40_000), () =>
        {
            target.PowerOff("it is rebooted");
            target.PowerOn();
        });
    }

    private static FenceResponse NotVerified(string reason) =>
        new() { Verdict = FenceVerdict.NotVerified, Reason = reason };
}
