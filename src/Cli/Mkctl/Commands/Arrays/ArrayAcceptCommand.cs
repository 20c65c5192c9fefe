using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.Md.V1;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Arrays;

/// <summary><c>mkctl md accept</c>: lets an array start from legs that may lack writes.</summary>
internal sealed class ArrayAcceptCommand : ArrayCommand
{
    private readonly Argument<string[]> _nodes = new("NODE")
    {
        Description = "The nodes whose legs it starts from: all but the one that is lost.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<bool> _yes = new("--yes", "-y") { Description = "Do not ask." };

    /// <summary>Creates the command.</summary>
    public ArrayAcceptCommand(CommandEnvironment environment)
        : base("accept", "Start an array from legs that are not current, and lose the writes they lack.", environment)
    {
        Add(_nodes);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl md accept files-array vapp2", "When the newer disk of vapp1 is lost for good.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var array = await ReadAsync(session, cancellation);
        var (name, nodes) = (array.Resource.Name(), session.Value(_nodes).Distinct().ToList());
        var repair = new RepairArrayJob { Resource = name, AcceptedNodes = { nodes }, RecordRevision = array.Revision };
        var (jobs, spec) = (new JobClient(session), new JobSpec { RepairArray = repair });
        await jobs.CheckAsync(spec, cancellation);
        var lost = string.Join(", ", ArrayLegs.NodesOf(array.Resource).Except(nodes));
        var chosen = array.Record.Legs.Where(leg => nodes.Contains(leg.Node)).ToList();
        var damage = array.Record.Level == 5 || chosen.Exists(leg => leg.State == LegState.CatchingUp)
            ? " Old and new data are mixed then, which may damage any file."
            : "";
        var question =
            $"Writes that only {lost} has are lost, and its disk is overwritten when it is back.{damage} Type the name of the resource: ";
        if (!session.Value(_yes) && !Confirmation.Confirms(session, question, name, "--yes"))
        {
            throw new CommandFailure(ExitCodes.Refused, "Not confirmed; nothing was changed.");
        }

        var next = new ArrayRecord(array.Record);
        next.Accepted.Clear();
        next.Accepted.Add(nodes);
        await jobs.RunAsync(spec, cancellation);
        session.Print(next, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} starts from {string.Join(", ", nodes)}, unless it finds its current legs. Check the file system."));
        return ExitCodes.Ok;
    }
}
