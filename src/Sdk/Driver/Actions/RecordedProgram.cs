namespace Microkernel.Driver;

/// <summary>Keeps the record of a program that this process runs up to date.</summary>
internal sealed class RecordedProgram(ProgramRecords records, ProgramRecord begun) : IRecordedProgram
{
    private ProgramRecord _record = begun;

    public Dictionary<string, string> Marked(IReadOnlyDictionary<string, string> environment) =>
        new(environment, StringComparer.Ordinal) { [ProgramRecord.MarkVariable] = _record.Mark };

    public void Started(int processId)
    {
        // One that has ended already matches no process, and still names its session.
        _record = _record with { Leader = HostProcess.Find(processId)?.Key ?? new ProcessKey(processId, 0) };
        _ = records.Save(_record);
    }

    public void Finished() => records.Remove(_record);

    public void Kill() => ProgramRemains.Kill(_record, ProgramPhase.Killed, records);
}
