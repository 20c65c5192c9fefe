using Google.Protobuf;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Store;

namespace Microkernel.Kernel.Events;

/// <summary>Keeps events and audit records within their bounds: the oldest go first.</summary>
internal sealed partial class EventTrimmer(IKeyValueStore store, TimeProvider time, ILogger<EventTrimmer> logger)
{
    /// <summary>How many are kept; a node failure makes about twenty events.</summary>
    private static readonly (string Prefix, int KeptMax)[] Bounds =
        [(StateKeys.Events, 2000), (StateKeys.Audit, 10_000)];

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private long _trimmedAt = time.GetTimestamp();

    /// <summary>Trims, unless that was done within the last minute; for the leader.</summary>
    public async Task TrimIfDueAsync(CancellationToken ct)
    {
        if (time.GetElapsedTime(_trimmedAt) < Interval)
        {
            return;
        }

        _trimmedAt = time.GetTimestamp();
        foreach (var (prefix, keptMax) in Bounds)
        {
            await TrimAsync(ByteString.CopyFromUtf8(prefix), keptMax, ct);
        }
    }

    private async Task TrimAsync(ByteString begin, int keptMax, CancellationToken ct)
    {
        try
        {
            await RetentionLimit.KeepAsync(store, begin, keptMax, ct);
        }
        catch (RpcException e)
        {
            LogNotTrimmed(logger, e.Status.Detail);
        }
    }
}
