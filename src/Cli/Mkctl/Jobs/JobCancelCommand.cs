using System.CommandLine;
using Microkernel.Cli.CommandLine;

namespace Microkernel.Cli.Jobs;

/// <summary><c>mkctl job cancel</c>.</summary>
internal sealed class JobCancelCommand : ClusterCommand
{
    private readonly Argument<uint> _id = new("ID") { Description = "The job's number, from 'mkctl job list'." };

    /// <summary>Creates the command.</summary>
    public JobCancelCommand(CommandEnvironment environment)
        : base("cancel", "End a job after its current step. Nothing is undone.", environment) => Add(_id);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl job cancel 3", "Says what is left unfinished, such as a host that is out of service.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var jobs = new JobClient(session);
        var found = await jobs.FindAsync(session.Value(_id), cancellation);
        var job = await jobs.CancelAsync(found.Id, cancellation);
        JobView.Print(session, job);
        return ExitCodes.Ok;
    }
}
