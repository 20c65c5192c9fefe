using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts;

/// <summary>
/// What only this node's core knows: a status from another node shows neither its rings nor its certificate.
/// </summary>
internal static class LocalView
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    public static async Task<IEnumerable<Problem>> ProblemsAsync(CoreClients core, CancellationToken ct)
    {
        var status = await core.Cluster.GetStatusAsync(new GetStatusRequest(), cancellationToken: ct);
        return status.Problems.Where(problem =>
            problem.Code == "MK-RING-FAULT"
            || (problem.Code is "MK-CERTIFICATE" or "MK-DISK-FULL" && problem.About.Name == status.Node));
    }

    /// <summary>Followers talk to the leader alone, so a cut between two of them shows only when it is lost.</summary>
    public static async Task<IEnumerable<string>> UnreachedAsync(
        CoreClients core, IEnumerable<string> peers, CancellationToken ct) =>
        (await Task.WhenAll(peers.Select(async peer => await AnswersAsync(core, peer, ct) ? null : peer)))
            .OfType<string>();

    private static async Task<bool> AnswersAsync(CoreClients core, string peer, CancellationToken ct)
    {
        try
        {
            // Cores of all versions pass this call on. That there is no driver without a name is an answer.
            await core.Drivers.GetDriverAsync(
                new GetDriverRequest { Node = peer }, deadline: DateTime.UtcNow + CallTimeout, cancellationToken: ct);
            return true;
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            return e.StatusCode == StatusCode.NotFound;
        }
    }
}
