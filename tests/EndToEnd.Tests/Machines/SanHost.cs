namespace Microkernel.EndToEnd.MachineTests;

/// <summary>A host of namespaces that serves one disk by iSCSI, as an array would.</summary>
internal static class SanHost
{
    public const string Target = "iqn.2026-01.org.example:san";

    public const string Start = $"""
        truncate -s 64M /run/disk
        mkdir -p /run/tgtd
        tgtd >/dev/null 2>&1 </dev/null
        until tgtadm --mode sys --op show >/dev/null 2>&1; do sleep 0.1; done
        tgtadm --lld iscsi --mode target --op new --tid 1 --targetname {Target}
        tgtadm --lld iscsi --mode logicalunit --op new --tid 1 --lun 1 --backing-store /run/disk
        tgtadm --lld iscsi --mode target --op bind --tid 1 --initiator-address ALL
        """;
}
