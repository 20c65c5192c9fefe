namespace Microkernel.Drivers.Md.Kernel;

/// <summary>A disk that the kernel has in an array.</summary>
/// <param name="Device">As "sdb".</param>
/// <param name="Slot">Null while it has none.</param>
/// <param name="InSync">Whether it has a slot and all data of it.</param>
/// <param name="IsFaulty">Whether md no longer uses it.</param>
/// <param name="IsBlocked">Whether writes wait until its failure is acknowledged.</param>
/// <param name="IsLost">Whether its I/O would fail; md notices that only when there is some.</param>
/// <param name="IsStray">Whether md got it without the offset of its data, and would put them at sector 0.</param>
internal sealed record Member(
    string Device, int? Slot, bool InSync, bool IsFaulty = false, bool IsBlocked = false, bool IsLost = false,
    bool IsStray = false);

/// <summary>A resync or rebuild that is under way.</summary>
/// <param name="DoneSectors">How far it has come on each leg.</param>
/// <param name="TotalSectors">Where it ends.</param>
/// <param name="KibPerSecond">Its speed lately; 0 when not known.</param>
internal sealed record SyncProgress(long DoneSectors, long TotalSectors, long KibPerSecond)
{
    public long RemainingBytes => (TotalSectors - DoneSectors) * 512;
}

/// <summary>An array that runs, as the kernel has it.</summary>
/// <param name="Members">Its disks.</param>
/// <param name="IsPending">Whether writes wait until the array is declared active.</param>
/// <param name="SyncAction">md's word: idle, frozen, resync, recover, check or repair.</param>
internal sealed record ArrayState(IReadOnlyList<Member> Members, bool IsPending = false, string SyncAction = "idle")
{
    public SyncProgress? Progress { get; init; }

    public IReadOnlyList<int> SlotsInSync => [.. Members.Where(one => one.InSync).Select(one => one.Slot!.Value)];

    /// <summary>The failed members for which writes wait.</summary>
    public IReadOnlyList<Member> Blocked => [.. Members.Where(one => one is { IsFaulty: true, IsBlocked: true })];

    /// <summary>The members that are in sync and answer.</summary>
    public IEnumerable<Member> Working => Members.Where(one => one is { InSync: true, IsLost: false });

    /// <summary>The member that is being brought up to date; null for none.</summary>
    public Member? Rebuilding =>
        Members.FirstOrDefault(one => one is { Slot: not null, InSync: false, IsFaulty: false });
}
