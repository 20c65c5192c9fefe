using System.CommandLine;
using Microkernel.Cli.CommandLine;

namespace Microkernel.Cli.Jobs;

/// <summary><c>mkctl job watch</c>.</summary>
internal sealed class JobWatchCommand : ClusterCommand
{
    private readonly Argument<uint> _id = new("ID") { Description = "The job's number, from 'mkctl job list'." };

    /// <summary>Creates the command.</summary>
    public JobWatchCommand(CommandEnvironment environment)
        : base("watch", "Follow a job until it ends. An interrupt leaves it running.", environment) => Add(_id);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl job watch 3", "After a lost connection. It exits as the original command would have.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var jobs = new JobClient(session);
        var job = await jobs.FollowAsync(await jobs.FindAsync(session.Value(_id), cancellation), cancellation);
        JobView.Print(session, job);
        return ExitCodes.Ok;
    }
}
