using System.Globalization;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>A line of "xl list -v". Pure.</summary>
/// <param name="Number">Xen's number for the domain, which changes at each boot of the guest.</param>
/// <param name="MemoryMiB">The memory that it has.</param>
/// <param name="Flags">Running, blocked, paused, shut down, the reason for that, and dying, as in "---ss-".</param>
/// <param name="Id">Its UUID.</param>
internal sealed record XenDomain(int Number, long MemoryMiB, string Flags, Guid Id)
{
    public bool IsSuspended => Flags is [_, _, _, 's', 's', _];

    /// <summary>Whether it was destroyed, and stays listed only until its last pages are released.</summary>
    public bool IsDying => Flags.EndsWith('d');

    /// <summary>Reads the columns from the right, since a name may have spaces.</summary>
    /// <exception cref="FormatException">A line is not understood, and might be that of a guest.</exception>
    public static IEnumerable<XenDomain> Parse(string table) =>
        from line in table.Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1)
        select line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)
            is [.., var number, var memory, _, var flags, _, var id, _, _]
            ? new XenDomain(
                int.Parse(number, CultureInfo.InvariantCulture), long.Parse(memory, CultureInfo.InvariantCulture),
                flags, Guid.Parse(id))
            : throw new FormatException($"xl has listed an unknown kind of line: {line}");
}
