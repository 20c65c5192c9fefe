using Microkernel.Driver.V1;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// The hosts' BMCs, with an agent like those of fence-agents. The agent repeats a request that gets no answer. A board
/// acts some time after it has accepted a request, even if the agent has ended by then.
/// </summary>
internal sealed class SimulatedBoards(ClusterWorld world)
{
    private const int RetriesMax = 40;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly HashSet<string> _onOneSupply = [];

    /// <summary>How long each host's board takes to cut the power.</summary>
    public Dictionary<SimulatedHost, int> ActsAfterMs { get; } =
        world.Hosts.ToDictionary(host => host, _ => world.HazardRandom.Next(20_001));

    /// <summary>How long the login at a host's board takes, before any action.</summary>
    public Dictionary<string, int> LoginMs { get; } = [];

    /// <summary>How long each board takes to accept an "off". An agent that ends earlier has sent nothing.</summary>
    public int AcceptsAfterMs { get; set; }

    /// <summary>The hosts that reach no board.</summary>
    public HashSet<SimulatedHost> Unplugged { get; } = [];

    /// <summary>The hosts that lose their way to the boards at the moment when they send an "off".</summary>
    public HashSet<SimulatedHost> UnpluggedByTheirOff { get; } = [];

    /// <summary>The device of each host's first power supply. A host keeps running on its second.</summary>
    public string? FirstOutlet { get; set; }

    /// <summary>The hosts whose declared board is that of another machine, which is off.</summary>
    public HashSet<SimulatedHost> Miswired { get; } = [];

    /// <summary>The hosts whose device says "on" whether or not they have power, as an outlet does.</summary>
    public HashSet<SimulatedHost> StuckOn { get; } = [];

    /// <summary>The hosts whose board has no power.</summary>
    public HashSet<SimulatedHost> Dead { get; } = [];

    /// <summary>The devices that fail, each after this many milliseconds.</summary>
    public Dictionary<string, int> FailsAfterMs { get; } = [];

    /// <summary>The hosts whose board fails to accept its next "off", each after this many milliseconds.</summary>
    public Dictionary<SimulatedHost, int> DropsOffAfterMs { get; } = [];

    /// <summary>The hosts whose ARP requests are answered across a cut, as with a firewall or a wrong route.</summary>
    public HashSet<SimulatedHost> GetArpReplies { get; } = [];

    /// <summary>The password that the boards ask for, if any.</summary>
    public string? Password { get; set; }

    public int FailedLogins { get; set; }

    /// <summary>When a board last accepted "off".</summary>
    public long LastAcceptedMs { get; private set; }

    public async Task<FenceResponse> RunAgentAsync(
        SimulatedHost from, FenceRequest request, TimeProvider time, CancellationToken killed)
    {
        using var timeout = new CancellationTokenSource(request.Timeout.ToTimeSpan(), time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, killed);
        try
        {
            return await ActAsync(from, request, time, ended.Token);
        }
        catch (Exception e) when (e is OperationCanceledException or TimeoutException)
        {
            return new FenceResponse { Verdict = FenceVerdict.NotVerified, Reason = "it did not answer in time" };
        }
    }

    private async Task<FenceResponse> ActAsync(
        SimulatedHost from, FenceRequest request, TimeProvider time, CancellationToken ct)
    {
        if (request.Action == FenceAction.Off && int.TryParse(request.Parameters.GetValueOrDefault("delay"), out var s))
        {
            await Task.Delay(s * Second, time, ct);
        }

        if (FailsAfterMs.TryGetValue(request.Device, out var ms))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(ms), time, ct);
            throw new TimeoutException();
        }

        if (LoginMs.TryGetValue(request.Node, out ms))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(ms), time, ct);
        }

        if (request.Action == FenceAction.Off && UnpluggedByTheirOff.Remove(from))
        {
            Unplugged.Add(from);
        }

        await ReachAsync(from, request.Node, time, ct);
        if (request.Device == FirstOutlet)
        {
            return SwitchFirstOutlet(request);
        }

        if (Password is not null && request.SecretParameters.GetValueOrDefault("password") != Password)
        {
            FailedLogins++;
            return new FenceResponse { Verdict = FenceVerdict.NotVerified, ExitCode = 1, Reason = "wrong password" };
        }

        if (world.Hosts.FirstOrDefault(host => host.Name == request.Node) is not { } target)
        {
            return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.NotVerified };
        }

        if (request.Action == FenceAction.On && !Miswired.Contains(target))
        {
            target.PowerOn();
        }

        if (request.Action != FenceAction.Off)
        {
            return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.NotVerified, Powered = IsOn(target) };
        }

        if (DropsOffAfterMs.Remove(target, out ms))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(ms), time, ct);
            throw new TimeoutException();
        }

        if (AcceptsAfterMs > 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(AcceptsAfterMs), time, ct);
        }

        if (IsOn(target))
        {
            world.Tell(from.Name, $"the board of {target.Name} accepts: off");
            LastAcceptedMs = world.NowMs;
            target.After(ActsAfterMs[target], () => target.PowerOff("its board has acted"));
        }

        while (IsOn(target))
        {
            await ReachAsync(from, request.Node, time, ct);
        }

        world.Check(!target.HasPower, "never twice", $"{target.Name} runs, and is verified off");
        world.Truth.Proven(target);
        return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.VerifiedOff };
    }

    private FenceResponse SwitchFirstOutlet(FenceRequest request)
    {
        if (request.Action == FenceAction.Off)
        {
            _onOneSupply.Add(request.Node);
            return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.VerifiedOff };
        }

        if (request.Action == FenceAction.On)
        {
            _onOneSupply.Remove(request.Node);
        }

        var isOn = !_onOneSupply.Contains(request.Node);
        return new FenceResponse { Succeeded = true, Verdict = FenceVerdict.NotVerified, Powered = isOn };
    }

    private bool IsOn(SimulatedHost host) => (host.HasPower || StuckOn.Contains(host)) && !Miswired.Contains(host);

    private async Task ReachAsync(SimulatedHost from, string node, TimeProvider time, CancellationToken ct)
    {
        await Task.Delay(TimeSpan.FromMilliseconds(100 + world.HazardRandom.Next(400)), time, ct);
        for (var retries = 0; Unplugged.Contains(from) || Dead.Any(host => host.Name == node); retries++)
        {
            await (retries < RetriesMax ? Task.Delay(Second, time, ct) : throw new TimeoutException());
        }
    }
}
