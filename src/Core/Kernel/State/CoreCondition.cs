namespace Microkernel.Kernel.State;

/// <summary>The result of the leader's checks of a node's core.</summary>
/// <param name="Fault">For people, after "its core": what is wrong; null when the last check succeeded.</param>
/// <param name="For">How long every check has failed, without the leader's own pauses.</param>
internal sealed record CoreCondition(string? Fault, TimeSpan For)
{
    public static readonly CoreCondition Works = new(null, TimeSpan.Zero);

    /// <summary>Whether the core has not worked for some time.</summary>
    public bool HasFailed(TimeSpan time) => Fault is not null && For >= time;
}
