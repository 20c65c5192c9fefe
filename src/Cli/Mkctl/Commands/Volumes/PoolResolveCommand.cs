using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows.Volumes;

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
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var (pool, keep) = (storage.PoolNamed(session.Value(_name)), session.Value(_keep)!);
        if (!pool.Serving.Contains(keep))
        {
            throw CommandFailure.Usage(_keep.Name, keep, $"a host on which {pool.Name} runs with its disk");
        }

        if (pool.Serving.FirstOrDefault(node => node != keep) is { } other)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{other} has its disk of {pool.Name}, which may hold newer data.",
                "Let the volumes run on both hosts, and restore the network between them.");
        }

        // The driver checks each one again, and refuses while the other host could have written to it.
        var host = storage.Status.Nodes.First(node => node.Name == keep);
        var waiting = storage.VolumesIn(pool.Name).Select(volume => volume.Name())
            .Where(name => host.EffectiveVolume(name) is not null && !host.Attributes.ContainsKey($"promotion:{name}"))
            .ToList();
        var question = $"Any newer data of {string.Join(", ", waiting)} on the other host will be lost."
            + " Type the pool's name to confirm: ";
        if (waiting.Count > 0 && !session.Value(_yes) && !Confirmation.Confirms(session, question, pool.Name, "--yes"))
        {
            throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
        }

        var answer = new InstructResourceResponse { Succeeded = true };
        var refusals = new List<string>();
        foreach (var volume in waiting)
        {
            var request = new InstructResourceRequest { Node = keep, Resource = volume, Command = "resolve" };
            request.Arguments["keep"] = keep;
            answer = await StorageCalls.TryInstructAsync(session, request, cancellation);
            if (!answer.Succeeded)
            {
                refusals.Add(answer.Reason);
            }
        }

        if (refusals.Count > 0)
        {
            throw new CommandFailure(
                ExitCodes.Failed, $"{refusals.Count} of {waiting.Count} volumes still wait.",
                "See 'mkctl volume list'.", refusals);
        }

        session.Print(answer, waiting.Select(name => $"Resource/{name}"), () => session.Out.WriteLine(waiting.Count == 0
            ? $"No running volume of {pool.Name} waits for the other host."
            : $"{keep} no longer waits with {string.Join(", ", waiting)}. Check the result with 'mkctl volume list'."));
        return ExitCodes.Ok;
    }
}
