using Microkernel.Consensus;

namespace Microkernel.Core.Hosting;

/// <summary>
/// A marker that this node has been in a quorum since its host booted. An operator recovers the other of two nodes only
/// while this one is off: a core that finds the mark has missed no recovery.
/// </summary>
/// <param name="dataDirectory">Outlasts a boot.</param>
/// <param name="runDirectory">Is emptied by a boot.</param>
/// <param name="bootId">Of the host's kernel, for where it is not.</param>
internal sealed class QuorumMark(string dataDirectory, string runDirectory, string bootId)
{
    private readonly string _mark = Path.Combine(runDirectory, "had-quorum");
    private readonly string _meeting = Path.Combine(runDirectory, "met-peer");
    private readonly string _isKept = Path.Combine(dataDirectory, DataNames.MarksQuorum);

    /// <summary>Tells, at a start, whether the host was off since the mark was set.</summary>
    public bool WasOff()
    {
        if (File.Exists(_isKept))
        {
            return !File.Exists(_mark) || File.ReadAllText(_mark) != bootId;
        }

        // Earlier versions set no mark, and their upgrade must not be an outage.
        using var file = new FileStream(_isKept, FileMode.Create);
        file.Flush(flushToDisk: true);
        Set();
        return false;
    }

    /// <summary>Sets the mark.</summary>
    public void Set()
    {
        Directory.CreateDirectory(runDirectory);
        if (!File.Exists(_mark) || File.ReadAllText(_mark) != bootId)
        {
            File.WriteAllText(_mark, bootId);
        }
    }

    /// <summary>Deletes what a boot would.</summary>
    public void Clear()
    {
        File.Delete(_meeting);
        File.Delete(_mark);
    }

    /// <summary>Returns the meeting that an earlier core has kept in this boot; null if there is none.</summary>
    public Meeting? ReadMeeting() =>
        File.Exists(_meeting) && File.ReadAllText(_meeting).Split(' ') is [var storage, var index, [_, ..] boot]
        && boot == bootId && ulong.TryParse(storage, out var id) && ulong.TryParse(index, out var committed)
            ? new Meeting(id, committed)
            : null;

    /// <summary>Keeps a meeting for the next core. The boot comes last, so a torn file counts for nothing.</summary>
    public void Keep(Meeting meeting)
    {
        try
        {
            File.WriteAllText(_meeting, $"{meeting.StorageId} {meeting.Index} {bootId}");
        }
        catch (IOException)
        {
            // The next core then waits for the other node, which is safe.
        }
    }
}
