namespace Microkernel.Consensus.Transport.Links;

/// <summary>
/// The links with one member, and which of them is sent on. There are several for a moment when both have dialled, or
/// when one has fallen silent.
/// </summary>
internal sealed class MemberLinks
{
    private const int LinksMax = 8;

    private readonly Lock _lock = new();
    private readonly List<Link> _links = [];
    private volatile Link? _current;
    private ulong _highestNumber;

    /// <summary>Another link is the current one, or none; told the one before, on a link's thread.</summary>
    public event Action<Link?>? Changed;

    /// <summary>The highest link of the process that was heard last.</summary>
    public Link? Current => _current;

    /// <summary>Either end may close the link, which is then no loss.</summary>
    public bool IsUnneeded { get; set; }

    /// <summary>Returns a number that is above those of all links so far.</summary>
    public ulong NextNumber()
    {
        lock (_lock)
        {
            return ++_highestNumber;
        }
    }

    public void Add(Link link) => Choose(link, () =>
    {
        _highestNumber = Math.Max(_highestNumber, link.Rank.Number);
        _links.Add(link);
        if (_links.Count > LinksMax)
        {
            _links[^(LinksMax + 1)].Close();
        }
    });

    public void Remove(Link link) => Choose(_current, () => _links.Remove(link));

    /// <summary>Notes a frame. Once the other end uses the highest link it needs the lower ones no more.</summary>
    public void Heard(Link link)
    {
        if (_current != link || _links.Count > 1)
        {
            CloseBelow(link);
        }
    }

    public void CloseAll()
    {
        lock (_lock)
        {
            _links.ForEach(link => link.Close());
        }
    }

    private void CloseBelow(Link link) => Choose(link, () => _links
        .FindAll(other => other.Peer.Instance == link.Peer.Instance && other.Rank.CompareTo(link.Rank) < 0)
        .ForEach(other => other.Close()));

    private void Choose(Link? heard, Action change)
    {
        Link? before, after;
        lock (_lock)
        {
            change();
            before = _current;
            _current = after = _links.MaxBy(link => (link.Peer.Instance == heard?.Peer.Instance, link.Rank));
        }

        if (before != after)
        {
            Changed?.Invoke(before);
        }
    }
}
