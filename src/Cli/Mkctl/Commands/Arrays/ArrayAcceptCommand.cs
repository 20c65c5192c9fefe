using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Md.V1;
using Microkernel.Model;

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
        var legs = array.Resource.Resource.Parameters.Keys.Where(key =>
            key.StartsWith("on.", StringComparison.Ordinal) && key.EndsWith(".leg", StringComparison.Ordinal))
            .Select(key => key["on.".Length..^".leg".Length]).Order(StringComparer.Ordinal).ToList();
        if (nodes.Count != legs.Count - 1 || !nodes.TrueForAll(legs.Contains))
        {
            throw CommandFailure.Usage("NODE", string.Join(' ', nodes), $"all but one of {string.Join(", ", legs)}");
        }

        await RequireDownAsync(session, name, cancellation);
        var chosen = array.Record.Legs.Where(leg => nodes.Contains(leg.Node)).ToList();
        if (chosen.Find(leg => leg.State == LegState.Empty) is { } empty)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"The leg of {empty.Node} has no usable data; nothing was changed.",
                $"Bring a current leg back ('mkctl md show {name}'), or restore the data from a backup.");
        }

        var damage = array.Record.Level == 5 || chosen.Exists(leg => leg.State == LegState.CatchingUp)
            ? " Old and new data are mixed then, which may damage any file."
            : "";
        var question =
            $"Writes that only {legs.Except(nodes).Single()} has are lost, and its disk is overwritten when it is back.{damage} Type the name of the resource: ";
        if (!session.Value(_yes) && !Confirmation.Confirms(session, question, name, "--yes"))
        {
            throw new CommandFailure(ExitCodes.Refused, "Not confirmed; nothing was changed.");
        }

        var next = new ArrayRecord(array.Record);
        next.Accepted.Clear();
        next.Accepted.Add(nodes);
        await ReplaceAsync(session, array, next, cancellation);
        session.Print(next, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} starts from {string.Join(", ", nodes)}, unless it finds its current legs. Check the file system."));
        return ExitCodes.Ok;
    }
}
