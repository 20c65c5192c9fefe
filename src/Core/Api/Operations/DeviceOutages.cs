using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Api.Operations;

/// <summary>
/// Keeps a request to fence a node that answers from being stored while its device is out of reach. It would strike
/// when the network returns, which may also be the end of its reason. The caller gets time to withdraw it.
/// </summary>
internal sealed class DeviceOutages(
    ClusterTracker tracker, PeerTable peers, PowerInquiry power, KernelContext kernel, TimeProvider time)
{
    /// <summary>A wrong password looks like an outage, and must not lock the account.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(35);

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    /// <summary>An outage may have just ended, and DRBD tries to reconnect every 10 s.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(12);

    /// <summary>The ports of a switch return one by one.</summary>
    private static readonly TimeSpan GraceAfterOutage = TimeSpan.FromSeconds(45);

    /// <summary>Returns as soon as the node is silent, since the rules for a lost node apply then.</summary>
    /// <exception cref="Grpc.Core.RpcException">FAILED_PRECONDITION: the outage lasts.</exception>
    public Task OutlastAsync(string node, CancellationToken ct) => kernel.InvokeAsync(() => AskAsync(node, ct));

    private async Task AskAsync(string node, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var levels = FencingLevels.Of(snapshot, node);
        var heard = new FencingDecision(() => peers.Find(node)?.Change.State == PeerState.Heard, time);
        var began = time.GetTimestamp();
        while (!await AnswersAsync(levels.Take(1)))
        {
            if (time.GetElapsedTime(began) < Limit)
            {
                await heard.DelayAsync(Pause, ct);
            }
            else if (await AnswersAsync(levels.Skip(1)))
            {
                break;
            }
            else
            {
                throw CallErrors.Precondition($"no fence device of {node} is in reach, so the request has expired. "
                    + $"Repeat it if {node} is still to be fenced");
            }
        }

        var hadOutage = time.GetElapsedTime(began) >= Pause;
        await heard.DelayAsync(hadOutage ? GraceAfterOutage : Grace, ct);

        async Task<bool> AnswersAsync(IEnumerable<V1.Object> asked) => heard.HasExpired
            || await heard.UntilExpiredAsync(end => AnyAnswersAsync(snapshot, asked, end), ct) || heard.HasExpired;
    }

    private async Task<bool> AnyAnswersAsync(
        ClusterSnapshot snapshot, IEnumerable<V1.Object> levels, CancellationToken ct)
    {
        var answers = await Task.WhenAll(levels.Select(one => one.FencingLevel)
            .Select(level => power.AskAsync(snapshot, level, ct, FenceRace.PromptAnswer(snapshot, level))));
        return answers.Any(answer => answer.Power != Power.Unknown);
    }
}
