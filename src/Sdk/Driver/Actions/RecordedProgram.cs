namespace Microkernel.Driver;

/// <summary>Keeps the record of a program that this process runs up to date.</summary>
internal sealed class RecordedProgram(ProgramRecords records, ProgramRecord begun) : IRecordedProgram
{
    /// <summary>Most monitors have ended by then. Until then, another instance would find one by its mark.</summary>
    private static readonly TimeSpan MonitorDelay = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private ProgramRecord _record = begun;
    private int? _unsavedId;
    private ITimer? _delay;
    private bool _hasEnded;

    public Dictionary<string, string> Marked(IReadOnlyDictionary<string, string> environment) =>
        new(environment, StringComparer.Ordinal) { [ProgramRecord.MarkVariable] = _record.Mark };

    public void Started(int processId)
    {
        _unsavedId = processId;
        if (_record.Action == V1.ResourceAction.Monitor)
        {
            _delay = TimeProvider.System.CreateTimer(_ => SaveLeader(), null, MonitorDelay, Timeout.InfiniteTimeSpan);
        }
        else
        {
            SaveLeader();
        }
    }

    public void Finished()
    {
        _delay?.Dispose();
        lock (_lock)
        {
            (_unsavedId, _hasEnded) = (null, true);
            records.Remove(_record);
        }
    }

    public void Kill()
    {
        SaveLeader();
        lock (_lock)
        {
            _hasEnded = true;
        }

        ProgramRemains.Kill(_record, ProgramPhase.Killed, records);
    }

    public bool IsStarved() => !_hasEnded && ProgramRemains.IsStarved(_record);

    public void Postpone(long deadline)
    {
        lock (_lock)
        {
            if (!_hasEnded)
            {
                _record = _record with { Deadline = deadline };
                _ = records.Save(_record);
            }
        }
    }

    private void SaveLeader()
    {
        lock (_lock)
        {
            if (_unsavedId is { } id)
            {
                // One that has ended already matches no process, and still names its session.
                _record = _record with { Leader = HostProcess.Find(id)?.Key ?? new ProcessKey(id, 0) };
                _unsavedId = null;
                _ = records.Save(_record);
            }
        }
    }
}
