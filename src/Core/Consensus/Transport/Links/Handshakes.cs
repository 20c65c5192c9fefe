namespace Microkernel.Consensus.Transport.Links;

/// <summary>
/// Limits the accepted links whose callers are not known yet, since each costs a thread. One host cannot keep the
/// others out, and a member that finds no room dials again.
/// </summary>
internal sealed class Handshakes
{
    public const int Max = 64;

    private readonly Lock _lock = new();
    private readonly List<(LinkSocket Socket, string Host)> _open = [];

    /// <summary>Where there is no room, it ends the oldest handshake of a host that has more than its share.</summary>
    public bool TryBegin(LinkSocket socket, string host)
    {
        lock (_lock)
        {
            if (_open.Count >= Max)
            {
                var busiest = _open.GroupBy(one => one.Host).MaxBy(same => same.Count())!;
                if (busiest.Count() <= _open.Count(one => one.Host == host) + 1)
                {
                    return false;
                }

                busiest.First().Socket.Shutdown();
                _open.Remove(busiest.First());
            }

            _open.Add((socket, host));
            return true;
        }
    }

    public void End(LinkSocket socket)
    {
        lock (_lock)
        {
            _open.RemoveAll(one => one.Socket == socket);
        }
    }
}
