using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>Who requests an operation, and what it is for.</summary>
/// <param name="OperationId">Unique to the operation.</param>
/// <param name="Fingerprint">Of what must be the same in a retry.</param>
/// <param name="Key">Resource or device: one operation at a time.</param>
/// <param name="Changes">Whether it may change something; what only reads needs no activation.</param>
/// <param name="Token">The leader's authority; null for what only reads, and for a node's own stop.</param>
/// <param name="DriverGeneration">The generation that the caller believes this instance holds.</param>
/// <param name="Timeout">How long it may take once its turn has come.</param>
internal sealed record OperationRequest(
    string OperationId,
    RequestFingerprint Fingerprint,
    string Key,
    bool Changes,
    FencingToken? Token,
    ulong DriverGeneration,
    TimeSpan Timeout)
{
    /// <summary>Awaited when its turn has come, before its time begins; refuses it by an exception.</summary>
    public Func<Task> Admit { get; init; } = static () => Task.CompletedTask;

    /// <summary>Tells whether its programs are waiting for a processor.</summary>
    public Func<bool> IsStarved { get; init; } = static () => false;
}
