using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// The action on whose behalf <see cref="Tool"/> runs programs, however deep in an agent it is called.
/// </summary>
internal sealed class ActionScope(ProgramRecords records, ResourceOperation operation) : ToolScope
{
    private readonly long _deadline =
        HostProcess.Now + (long)(operation.Timeout.TotalSeconds * HostProcess.TicksPerSecond);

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
        return new RecordedProgram(records, record);
    }
}
