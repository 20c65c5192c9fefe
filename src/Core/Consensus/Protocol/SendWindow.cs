namespace Microkernel.Consensus.Protocol;

/// <summary>
/// Bounds what is sent to one member and not yet acknowledged. It keeps two sums instead of a record of each message:
/// what was sent up to a mark, and what was sent since. An acknowledgement that reaches the mark frees the first sum,
/// and the mark moves to the end of the second.
/// </summary>
/// <param name="bytesMax">The bound; the message that reaches it may be of any size.</param>
/// <param name="messagesMax">Each message counts as at least this share of the bound.</param>
internal sealed class SendWindow(long bytesMax, int messagesMax)
{
    private ulong _markIndex;
    private ulong _endIndex;
    private long _bytesToMark;
    private long _bytesSinceMark;

    public bool IsOpen => _bytesToMark + _bytesSinceMark < bytesMax;

    /// <summary>Counts a message whose entries end at an index.</summary>
    public void Add(ulong lastIndex, long bytes)
    {
        _endIndex = lastIndex;
        _bytesSinceMark += Math.Max(bytes, (bytesMax + messagesMax - 1) / messagesMax);
        if (_bytesToMark == 0)
        {
            MoveMark();
        }
    }

    /// <summary>Frees what an acknowledgement of all entries up to an index is known to cover.</summary>
    public void Release(ulong index)
    {
        if (index >= _endIndex)
        {
            Clear();
        }
        else if (index >= _markIndex)
        {
            MoveMark();
        }
    }

    public void Clear() => (_bytesToMark, _bytesSinceMark) = (0, 0);

    private void MoveMark() => (_markIndex, _bytesToMark, _bytesSinceMark) = (_endIndex, _bytesSinceMark, 0);
}
