using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl pool resolve</c>.</summary>
internal sealed class PoolResolveCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("POOL") { Description = "Name of the pool." };

    private readonly Option<string> _keep = new("--keep")
    {
        Description = "The host whose copies count from now on. Writes that only the lost disk had are given up.",
        HelpName = "NODE",
        Required = true,
    };

    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };

    /// <summary>Creates the command.</summary>
    public PoolResolveCommand(CommandEnvironment environment)
        : base("resolve", "Let the volumes that wait for a lost disk or host run on the other copy.", environment)
    {
        Add(_name);
        Add(_keep);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl pool resolve fast --keep vapp1", "After a power cut that the disk of vapp2 did not survive."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var resolve = new ResolvePoolJob { Pool = session.Value(_name), Keep = session.Value(_keep) };
        var waiting = Waiting(await StorageCalls.ReadAsync(session, cancellation), resolve);
        var question = $"Any newer data of {string.Join(", ", waiting)} on the other host will be lost."
            + " Type the pool's name to confirm: ";
        InstructResourceResponse? answer = null;
        if (waiting.Count > 0)
        {
            if (!session.Value(_yes) && !Confirmation.Confirms(session, question, resolve.Pool, _yes.Name))
            {
                throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
            }

            resolve.Volumes.Add(waiting);
            answer = (await new JobClient(session).RunAsync(new() { ResolvePool = resolve }, cancellation)).Resolved;
        }

        var outcome = waiting.Count == 0
            ? $"No running volume of {resolve.Pool} waits for the other host."
            : $"{resolve.Keep} no longer waits with {string.Join(", ", waiting)}. "
                + "Check the result with 'mkctl volume list'.";
        session.Print(
            answer ?? new() { Succeeded = true }, waiting.Select(name => $"Resource/{name}"),
            () => session.Out.WriteLine(outcome));
        return ExitCodes.Ok;
    }

    private List<string> Waiting(Storage storage, ResolvePoolJob resolve)
    {
        try
        {
            return PoolResolution.WaitingIn(storage, resolve);
        }
        catch (MistakeException e)
        {
            throw MistakeFailures.Of(e.Mistake, _keep.Name);
        }
    }
}
