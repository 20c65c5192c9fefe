using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>What a host has for guests. Pure.</summary>
/// <param name="MemoryMiB">All of its memory.</param>
/// <param name="Interfaces">Its network interfaces.</param>
/// <param name="OwnGuests">The guests that are defined in its libvirt.</param>
/// <param name="CanAccelerate">Whether it has KVM or Xen.</param>
/// <param name="HasLibvirt">Whether libvirt's socket exists.</param>
internal sealed record GuestHost(
    long MemoryMiB, IEnumerable<string> Interfaces, IEnumerable<string> OwnGuests, bool CanAccelerate, bool HasLibvirt)
{
    public bool IsXen { get; init; }

    /// <summary>Null while they are not known.</summary>
    public HostCapabilities? Capabilities { get; init; }

    /// <summary>The bridges that keep VLANs apart. On any other, a card's tag would confine nothing.</summary>
    public IEnumerable<string> VlanBridges { get; init; } = [];

    public Func<string, bool> HasProgram { get; init; } = _ => true;

    /// <summary>Returns why it cannot run a guest; null if nothing is known against that.</summary>
    public string? Against(GuestSpec guest) => guest switch
    {
        _ when !HasLibvirt => "libvirt does not run there",
        { IsEmulated: false } when !CanAccelerate => "it has no /dev/kvm",
        _ when guest.MemoryMiB > MemoryMiB => $"it has {MemoryMiB} MiB of memory, and {guest.MemoryMiB} are needed",
        _ when guest.Bridges.Except(Interfaces).FirstOrDefault() is { } bridge => $"it has no bridge {bridge}",
        _ when TaggedOf(guest).Any() && (IsXen || Capabilities is { TagsCards: false }) =>
            "a card's VLAN tag needs KVM and libvirt 11 or later",
        _ when TaggedOf(guest).Except(VlanBridges).FirstOrDefault() is { } bridge =>
            $"its bridge {bridge} does not filter VLANs",
        _ when OwnGuests.Contains(guest.Name) => $"its libvirt has its own {guest.Name} (see 'virsh undefine')",
        { Machine: { HasState: true } or { IsWindows: true } } when IsXen =>
            "it runs Xen, and UEFI, a TPM and the profile for Windows need KVM",
        _ when !CloudInitSeed.Programs.Any(HasProgram) => "neither genisoimage nor xorriso is installed there",
        { Machine.HasTpm: true } when !HasProgram("swtpm_setup") => "swtpm-tools is not installed there",
        _ => Capabilities?.Against(guest.Machine, guest.IsEmulated),
    };

    /// <summary>Returns the bridges of a guest's cards that have a tag.</summary>
    public static IEnumerable<string> TaggedOf(GuestSpec guest) =>
        guest.Bridges.Where((_, card) => guest.VlanTags[card] is not null);
}
