namespace Microkernel.Consensus.Transport;

/// <summary>
/// Tracks which process sends for each member. Two at the same time come from a machine that was cloned with its
/// identity: they would vote twice.
/// </summary>
internal sealed class PeerIncarnations(TimeProvider time)
{
    /// <summary>Who has an open link and was heard within this time lives; a leader hears all often.</summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<ulong, Speaker> _speakers = [];

    /// <summary>Notes that a process opens a link; false when another one that lives speaks for the member.</summary>
    public bool TryOpen(ulong member, ulong instance)
    {
        lock (_lock)
        {
            return TryHear(member, instance, links: 1);
        }
    }

    /// <summary>Notes that something came; false when another process that lives speaks for the member.</summary>
    public bool TryHear(ulong member, ulong instance)
    {
        lock (_lock)
        {
            return TryHear(member, instance, links: 0);
        }
    }

    /// <summary>
    /// Whether the speaker was heard again after this process had been turned away. Until then it may be this one's
    /// predecessor, whose end did not reach us because its network is cut.
    /// </summary>
    public bool IsCopy(ulong member, ulong instance)
    {
        lock (_lock)
        {
            return _speakers.GetValueOrDefault(member)?.HeardAfter == instance;
        }
    }

    /// <summary>Notes the end of a link; true when it was the last that the member had.</summary>
    public bool Close(ulong member, ulong instance)
    {
        lock (_lock)
        {
            return _speakers.GetValueOrDefault(member) is { } speaker && speaker.Instance == instance
                && --speaker.Links <= 0 && _speakers.Remove(member);
        }
    }

    private bool TryHear(ulong member, ulong instance, int links)
    {
        var speaker = _speakers.GetValueOrDefault(member);
        if (speaker?.Instance != instance)
        {
            if (speaker is not null && time.GetElapsedTime(speaker.HeardAt) < Fresh)
            {
                speaker.TurnedAway = instance;
                return false;
            }

            // A link that was open before another process came and went counts again.
            _speakers[member] = speaker = new Speaker(instance) { Links = 1 - links };
        }

        speaker.Links += links;
        speaker.HeardAt = time.GetTimestamp();
        speaker.HeardAfter = speaker.TurnedAway;
        return true;
    }

    private sealed class Speaker(ulong instance)
    {
        public ulong Instance => instance;

        public int Links { get; set; }

        public long HeardAt { get; set; }

        /// <summary>The last process that was turned away in favour of this one.</summary>
        public ulong? TurnedAway { get; set; }

        /// <summary>The value of <see cref="TurnedAway"/> when this one was last heard.</summary>
        public ulong? HeardAfter { get; set; }
    }
}
