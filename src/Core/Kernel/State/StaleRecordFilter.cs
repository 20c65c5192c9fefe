using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>Recognizes resource records from before a node's last boot.</summary>
internal static class StaleRecordFilter
{
    /// <summary>
    /// Whether a node that is back has booted since something was active there: until it is looked at again, nothing of
    /// it counts as running.
    /// </summary>
    public static bool IsOfEarlierBoot(ClusterSnapshot snapshot, string node, ResourceRecord record) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online &&
        snapshot.Reports.GetValueOrDefault(node) is { } report && IsOfOtherBoot(record, report.BootId);

    /// <summary>Where either boot is not known, nothing is concluded.</summary>
    public static bool IsOfOtherBoot(ResourceRecord record, string bootId) =>
        record.BootId.Length > 0 && bootId.Length > 0 && record.BootId != bootId;
}
