using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Api.Operations;

/// <summary>
/// Keeps a request to fence a node that answers from being stored while its device is out of reach. It would strike
/// when the network returns, which may also be the end of its reason.
/// </summary>
internal sealed class DeviceOutages(
    ClusterTracker tracker, PeerTable peers, PowerInquiry power, KernelContext kernel, TimeProvider time)
{
    /// <summary>A wrong password looks like an outage, and must not lock the account.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(35);

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    /// <summary>Returns as soon as the node is silent, since the rules for a lost node apply then.</summary>
    /// <exception cref="Grpc.Core.RpcException">FAILED_PRECONDITION: there was an outage.</exception>
    public Task RequireNoneAsync(string node, CancellationToken ct) => kernel.InvokeAsync(() => AskAsync(node, ct));

    private async Task AskAsync(string node, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var began = time.GetTimestamp();
        var heard = new FencingDecision(() => peers.Find(node)?.Change.State == PeerState.Heard, time);
        if (FencingLevels.Of(snapshot, node).Select(one => one.FencingLevel).FirstOrDefault() is not { } level
            || await IsOverAsync())
        {
            return;
        }

        do
        {
            await heard.DelayAsync(Pause, ct);
        }
        while (time.GetElapsedTime(began) < Limit && !await IsOverAsync());

        if (!heard.HasExpired)
        {
            throw CallErrors.Precondition($"the fence device of {node} was out of reach, so the request has expired. "
                + $"Repeat it if {node} is still to be fenced");
        }

        async Task<bool> IsOverAsync() => heard.HasExpired || await heard.UntilExpiredAsync(AnswersAsync, ct);

        async Task<bool> AnswersAsync(CancellationToken end) =>
            (await power.AskAsync(snapshot, level, end, FenceRace.PromptAnswer(snapshot, level))).Power
                != Power.Unknown;
    }
}
