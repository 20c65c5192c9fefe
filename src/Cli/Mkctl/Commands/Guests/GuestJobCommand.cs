using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary>A command that starts one job for a guest, and follows it.</summary>
internal abstract class GuestJobCommand(string name, string description, CommandEnvironment environment)
    : ClusterCommand(name, description, environment)
{
    protected Argument<string> Guest { get; } = new("GUEST") { Description = "Name of the guest." };

    /// <summary>A command that has a question adds this.</summary>
    protected Option<bool> Yes { get; } = new("--yes") { Description = "Do not ask." };

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    protected abstract JobSpec SpecOf(CommandSession session);

    /// <summary>Returns what a person has to confirm first; null for nothing.</summary>
    protected virtual string? DangerOf(JobSpec spec) => null;

    /// <summary>Says what the job has achieved.</summary>
    protected abstract string OutcomeOf(JobSpec spec);

    protected virtual string GuestOf(CommandSession session) => session.Value(Guest);

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (spec, guest, jobs) = (SpecOf(session), GuestOf(session), new JobClient(session));
        if (DangerOf(spec) is { } danger && !session.Value(Yes))
        {
            await jobs.CheckAsync(spec, cancellation);
            if (!Confirmation.Confirms(session, $"{danger} Type its name to confirm: ", guest, Yes.Name))
            {
                throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
            }
        }

        var job = await jobs.RunAsync(spec, cancellation);
        session.Print(job, [$"Resource/{guest}"], () => session.Out.WriteLine(OutcomeOf(job.Spec)));
        return ExitCodes.Ok;
    }
}
