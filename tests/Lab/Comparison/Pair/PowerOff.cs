namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>A fencing that a BMC carried out on a host that was on.</summary>
/// <param name="WasInContact">Whether both hosts ran and could reach each other when the BMC accepted it.</param>
/// <param name="LeftNoHost">Whether the other host was off or booting when it took effect.</param>
internal sealed record PowerOff(bool WasInContact, bool LeftNoHost);
