namespace Microkernel.Store.External;

/// <summary>Why an external etcd does not accept requests.</summary>
/// <param name="IsFull">Its quota is used up: it refuses to write until somebody frees space.</param>
/// <param name="Reason">What it says.</param>
public sealed record EtcdProblem(bool IsFull, string Reason);
