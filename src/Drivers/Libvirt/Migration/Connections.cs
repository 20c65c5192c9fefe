using System.Net;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>What joins the source of a migration with its destination.</summary>
/// <param name="Control">For the two drivers. It stays idle during the copy, so TCP's keepalive watches it.</param>
/// <param name="Data">For the two libvirts.</param>
/// <param name="Memory">Null where the memory goes through <paramref name="Data"/>.</param>
internal sealed record Connections(Stream Control, Stream Data, MemoryChannel? Memory = null) : IAsyncDisposable
{
    public static int Count(IPAddress? memory) => memory is null ? 2 : 3;

    public static Connections Of(IReadOnlyList<Stream> streams, IPAddress? memory) =>
        new(streams[0], streams[1], memory is null ? null : new(memory, streams[2]));

    public async ValueTask DisposeAsync()
    {
        await (Memory?.Tunnel.DisposeAsync() ?? ValueTask.CompletedTask);
        await Data.DisposeAsync();
        await Control.DisposeAsync();
    }
}
