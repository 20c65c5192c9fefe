using System.Collections.Concurrent;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// The action on whose behalf <see cref="Tool"/> runs programs, however deep in an agent it is called.
/// </summary>
internal sealed class ActionScope(ProgramRecords records, ResourceOperation operation) : ToolScope
{
    private readonly ConcurrentQueue<RecordedProgram> _programs = [];
    private long _deadline = TimeoutFromNow(operation);

    public override bool Changes => operation.Action != ResourceAction.Monitor;

    /// <summary>Records a program that is about to start.</summary>
    /// <exception cref="ResourceActionException">It cannot be recorded, and might make the resource active.</exception>
    public override IRecordedProgram Record()
    {
        var record = new ProgramRecord(
            operation.Resource, Guid.NewGuid().ToString("N"), operation.Action, HostProcess.Now, _deadline);
        // A full file system must not fail a monitor or a stop, for which the host would be fenced.
        if (records.Save(record) is { } problem
            && operation.Action is ResourceAction.Start or ResourceAction.Promote or ResourceAction.MigrateFrom)
        {
            records.Remove(record);
            throw new ResourceActionException(
                $"the {record.ActionName} cannot be recorded on this host, and does not run: {problem}");
        }

        var program = new RecordedProgram(records, record);
        _programs.Enqueue(program);
        return program;
    }

    /// <summary>
    /// Returns whether a program is held up by the load of its host. If so, its record gets a later deadline, or a
    /// driver that has taken over meanwhile would kill it.
    /// </summary>
    public bool SpareIfStarved()
    {
        var starved = _programs.Where(program => program.IsStarved()).ToList();
        if (starved.Count > 0)
        {
            _deadline = TimeoutFromNow(operation);
            starved.ForEach(program => program.Postpone(_deadline));
        }

        return starved.Count > 0;
    }

    private static long TimeoutFromNow(ResourceOperation operation) =>
        HostProcess.Now + (long)(operation.Timeout.TotalSeconds * HostProcess.TicksPerSecond);
}
