namespace Microkernel.Store;

/// <summary>How full a store is.</summary>
/// <param name="UsedBytes">What keys and history take.</param>
/// <param name="KeptBytes">What they would take without the history, which is given up when space is short.</param>
/// <param name="QuotaBytes">What they may take.</param>
public sealed record StoreSpace(long UsedBytes, long KeptBytes, long QuotaBytes)
{
    /// <summary>The part of the quota above which space is short.</summary>
    internal const double ShortAbove = 0.8;

    /// <summary>Gets whether space is short even without the history.</summary>
    public bool IsFilling => KeptBytes > QuotaBytes * ShortAbove;
}
