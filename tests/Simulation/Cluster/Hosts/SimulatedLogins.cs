using Microkernel.Driver.V1;

namespace Simulation.Cluster.Hosts;

/// <summary>The login in front of the fence devices. Each address takes one session at a time.</summary>
internal sealed class SimulatedLogins(ClusterWorld world)
{
    private readonly HashSet<string> _busy = [];

    public string Password { get; set; } = "old";

    public TimeSpan Takes { get; set; } = TimeSpan.FromSeconds(4);

    /// <summary>Which host cannot reach which address.</summary>
    public HashSet<(SimulatedHost From, string Address)> Unreachable { get; } = [];

    public List<(SimulatedHost From, FenceRequest Request)> Accepted { get; } = [];

    /// <summary>When a wrong password was given.</summary>
    public List<long> FailedMs { get; } = [];

    /// <summary>How many logins found their address busy.</summary>
    public int Collisions { get; private set; }

    /// <summary>Returns the agent's failure; null if it has logged in.</summary>
    public async Task<FenceResponse?> LogInAsync(
        SimulatedHost from, FenceRequest request, TimeProvider time, CancellationToken call)
    {
        var address = request.Parameters["ip"];
        var failure = new FenceResponse { Verdict = FenceVerdict.NotVerified, ExitCode = 1, Reason = "cannot log in" };
        if (Unreachable.Contains((from, address)))
        {
            return failure;
        }

        if (request.SecretParameters["password"] != Password)
        {
            FailedMs.Add(world.NowMs);
            return failure;
        }

        if (!_busy.Add(address))
        {
            Collisions++;
            return failure;
        }

        try
        {
            Accepted.Add((from, request));
            await Task.Delay(Takes, time, request.EndsWithCall ? call : default);
            return null;
        }
        catch (OperationCanceledException)
        {
            return failure;
        }
        finally
        {
            _busy.Remove(address);
        }
    }
}
