namespace Microkernel.Linux;

/// <summary>How the host's LVM tells the volumes of guests from those that the host may use itself.</summary>
public static class GuestLinks
{
    /// <summary>Has a link to each of them that runs on this host.</summary>
    public const string Folder = "/dev/microkernel-guests";

    /// <summary>What <c>global_filter</c> in lvm.conf(5) begins with. It also hides the disks below DRBD.</summary>
    public const string LvmRule = $"\"r|^({Folder}/|/dev/mk_)|\"";
}
