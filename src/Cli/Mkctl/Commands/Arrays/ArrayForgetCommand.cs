using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Jobs;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Arrays;

/// <summary><c>mkctl md forget</c>: deletes the record of an array.</summary>
/// <remarks>It loses no data: without a record, a start needs all legs, and compares them.</remarks>
internal sealed class ArrayForgetCommand(CommandEnvironment environment)
    : ArrayCommand("forget", "Delete the record of an array; its next start goes by the disks alone.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl md forget files-array", "Before the resource gets other disks, or new empty ones.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var array = await ReadAsync(session, cancellation);
        var name = array.Resource.Name();
        var repair = new RepairArrayJob { Resource = name, Forget = true, RecordRevision = array.Revision };
        await new JobClient(session).RunAsync(new JobSpec { RepairArray = repair }, cancellation);
        session.Print(array.Record, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"The record of {name} is deleted. Its next start needs the disks of all nodes."));
        return ExitCodes.Ok;
    }
}
