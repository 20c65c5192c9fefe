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

    public Task AnswerAsync(HttpContext context)
    {
        var missing = Missing();
        context.Response.StatusCode = missing is null
            ? StatusCodes.Status200OK
            : StatusCodes.Status503ServiceUnavailable;
        context.Response.ContentType = "text/plain";
        return HttpMethods.IsHead(context.Request.Method)
            ? Task.CompletedTask
            : context.Response.WriteAsync((missing ?? "ready") + "\n", context.RequestAborted);
    }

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
