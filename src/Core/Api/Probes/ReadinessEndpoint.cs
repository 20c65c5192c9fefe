using Microkernel.Kernel;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Api.Probes;

/// <summary>
/// The plain HTTP readiness check for rolling upgrades: whether this core is part of the quorum again.
/// </summary>
internal sealed class ReadinessEndpoint(IQuorum quorum, ClusterTracker tracker, NodeIdentity self)
{
    public const string Path = "/ready";

    public Task AnswerAsync(HttpContext context) => Missing() is { } missing
        ? ResourceHealthEndpoint.WriteAsync(context, StatusCodes.Status503ServiceUnavailable, missing)
        : ResourceHealthEndpoint.WriteAsync(context, StatusCodes.Status200OK, "ready");

    private string? Missing()
    {
        if (!quorum.HasQuorum)
        {
            return "no quorum";
        }

        var snapshot = tracker.Current;
        // A node that was taken down stays down, and votes.
        return GracefulLeave.IsWantedOf(snapshot, self.Node) ||
            (snapshot.Members.GetValueOrDefault(self.Node) is { State: MemberState.Online } member
                && member.Incarnation == self.Incarnation)
            ? null
            : "the node has not joined yet";
    }
}
