using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// One attempt of one of two nodes that have no arbiter. Its wait begins when a level's devices have answered, and it
/// expires as soon as the other node is no longer lost (ADR 0061).
/// </summary>
/// <param name="wait">How long the other may fence first.</param>
/// <param name="isWanted">Whether the other is still lost.</param>
/// <param name="power">Asks the devices.</param>
/// <param name="time">The clock.</param>
internal sealed class FencingTurn(TimeSpan wait, Func<bool> isWanted, PowerInquiry power, TimeProvider time)
    : FencingDecision(isWanted, time)
{
    private readonly List<FencingLevelSpec> _unanswered = [];
    private TimeSpan _wait = wait;
    private TimeSpan _askedAt;

    /// <summary>Waits until a level may be used, unless its devices give no answer; returns what they said.</summary>
    public async Task<(Power Power, string Device, string Reason)> AwaitAsync(
        ClusterSnapshot snapshot, FencingLevelSpec level, CancellationToken ct)
    {
        var answer = await AskAsync(snapshot, level, ct);
        if (answer.Power == Power.Unknown)
        {
            _unanswered.Add(level);
        }
        else if (answer.Power != Power.Off)
        {
            await DelayAsync(answer.Power == Power.On ? _wait + FenceRace.LastLook(snapshot) : _wait, ct);
            _wait = TimeSpan.Zero;
        }

        return answer;
    }

    /// <summary>Whether a level that did not answer does so now. Both nodes must then begin again at once.</summary>
    public async Task<bool> IsDeviceBackAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        foreach (var level in Time.Uptime() - _askedAt >= FenceRace.AskInterval ? _unanswered : [])
        {
            if ((await AskAsync(snapshot, level, ct)).Power != Power.Unknown)
            {
                return true;
            }
        }

        return false;
    }

    private async Task<(Power Power, string Device, string Reason)> AskAsync(
        ClusterSnapshot snapshot, FencingLevelSpec level, CancellationToken ct)
    {
        var answer = await UntilExpiredAsync(end => power.AskAsync(snapshot, level, end), ct);
        _askedAt = Time.Uptime();
        return answer;
    }
}
