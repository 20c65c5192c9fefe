using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Model;

namespace Microkernel.Cli.Jobs;

/// <summary><c>mkctl job list</c>.</summary>
internal sealed class JobListCommand(CommandEnvironment environment)
    : ClusterCommand("list", "List the running jobs, and the last ones that have ended.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl job list", "Shows how last night's patch has ended.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var all = await new JobClient(session).ListAsync(cancellation);
        var now = session.Terminal.Time.GetUtcNow().ToTimestamp();
        var table = new TextTable(["ID", "JOB", "BY", "AGE", "STATE"]);
        foreach (var job in all.Jobs)
        {
            table.Add([$"{job.Id}", job.Spec.Title(), job.StartedBy, AgeText.Since(job.Started, now), job.Summary()]);
        }

        session.Print(
            all, all.Jobs.Select(job => $"Job/{job.Id}"),
            () => table.Write(session.Out, session.Style, session.TableWidth));
        return ExitCodes.Ok;
    }
}
