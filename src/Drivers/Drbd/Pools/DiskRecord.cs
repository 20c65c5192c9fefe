using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Records that a host has had the disk that a pool declares, so that it takes no other one unasked.</summary>
/// <param name="Declaration">When the pool was declared, and with which path for this host.</param>
/// <param name="Disk">The disk's lasting path; empty if the pool was found on another disk.</param>
internal sealed record DiskRecord(string Declaration, string Disk)
{
    /// <summary>Reads it; the result is null if the pool or its path has been declared since.</summary>
    public static async Task<DiskRecord?> ReadAsync(
        IDriverSession session, string pool, string path, CancellationToken deadline)
    {
        var declaration = await DeclarationAsync(session, pool, path, deadline);
        return Parse(await KeyOf(session, pool).ReadAsync(deadline), declaration);
    }

    /// <summary>Writes it unless it is there, and returns it.</summary>
    public static async Task<DiskRecord> KeepAsync(
        IDriverSession session, string pool, string path, string disk, CancellationToken deadline)
    {
        var declaration = await DeclarationAsync(session, pool, path, deadline);
        var stored = await KeyOf(session, pool).ChangeAsync(
            text => disk.Length == 0 && Parse(text, declaration) is not null ? text : $"{declaration}\n{disk}",
            deadline);
        return Parse(stored, declaration)!;
    }

    private static DiskRecord? Parse(string text, string declaration) =>
        text.Split('\n') is [var first, var disk] && first == declaration ? new(first, disk) : null;

    private static StoredText KeyOf(IDriverSession session, string pool) =>
        new(session, $"drbd/disks/{pool}/{session.Node}");

    private static async Task<string> DeclarationAsync(
        IDriverSession session, string pool, string path, CancellationToken deadline)
    {
        using var channel = DriverSocketChannel.Open(session.CoreSocket);
        var declared = await new V1.ObjectService.ObjectServiceClient(channel)
            .GetAsync(new() { Kind = "Resource", Name = pool }, cancellationToken: deadline);
        return $"{declared.Object.Metadata.Created} {path}";
    }
}
