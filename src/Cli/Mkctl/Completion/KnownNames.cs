using System.CommandLine;
using System.CommandLine.Completions;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands;
using Microkernel.Cli.Contexts;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Completion;

/// <summary>
/// Offers the names that there are, by what a command's help calls an argument or the value of an option: a NODE is a
/// NODE in every command.
/// </summary>
internal sealed class KnownNames(CommandEnvironment environment)
{
    /// <summary>Nobody who presses Tab waits longer.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Teaches a command and all below which names there are.</summary>
    public void Teach(Command command)
    {
        foreach (var argument in command.Arguments)
        {
            Teach(argument.Name, argument.CompletionSources);
        }

        foreach (var option in command.Options)
        {
            Teach(option == environment.Options.Context ? "CONTEXT" : option.HelpName, option.CompletionSources);
        }

        foreach (var below in command.Subcommands)
        {
            Teach(below);
        }
    }

    private void Teach(string? what, List<Func<CompletionContext, IEnumerable<CompletionItem>>> sources)
    {
        Func<ParseResult, IEnumerable<string>>? names = what switch
        {
            "NODE" => line => Ask(line, status => status.Nodes.Select(node => node.Name)),
            "RESOURCE" => line => Ask(line, status =>
                status.Resources.SelectMany(resource => new[] { resource.Name, resource.Group })),
            "DRIVER" => line => Ask(line, status =>
                status.Nodes.SelectMany(node => node.Drivers).Select(driver => driver.Name)),
            "KIND" => _ => Kinds.All.Select(kind => kind.Name.ToLowerInvariant()).Append("all"),
            "NAME" => Named,
            "CONTEXT" =>
                _ => ContextFile.Read(ContextFile.Locate(environment.Terminal.Environment))?.Contexts.Keys ?? [],
            "FORMAT" => _ => Enum.GetNames<Output.OutputFormat>().Select(name => name.ToLowerInvariant()),
            _ => null,
        };
        if (names is not null)
        {
            sources.Clear();
            sources.Add(context => names(context.ParseResult).Where(name => name.Length > 0).Distinct()
                .Order(StringComparer.Ordinal).Select(name => new CompletionItem(name)));
        }
    }

    /// <summary>Names of the kind that stands before.</summary>
    private IEnumerable<string> Named(ParseResult line)
    {
        var kind = line.CommandResult.Command.Arguments.FirstOrDefault(argument => argument.Name == "KIND");
        return kind is not null && line.GetResult(kind)?.Tokens is [{ Value: var word }, ..]
            && KindArgument.TryParse(word, out var known)
            ? Ask(line, cluster => cluster.CallAsync(
                (invoker, options) => new ObjectService.ObjectServiceClient(invoker).ListAsync(
                    new ListRequest { Kind = known.Name }, options),
                CancellationToken.None, isRead: true))?.Objects.Select(o => o.Name()) ?? []
            : [];
    }

    private IEnumerable<string> Ask(ParseResult line, Func<GetStatusResponse, IEnumerable<string>> names) =>
        Ask(line, cluster => cluster.CallAsync(
            (invoker, options) =>
                new ClusterService.ClusterServiceClient(invoker).GetStatusAsync(new GetStatusRequest(), options),
            CancellationToken.None, isRead: true)) is { } status ? names(status) : [];

    /// <summary>
    /// Asks the cluster that the line names; null when nobody answers: completion is no place for errors.
    /// </summary>
    private T? Ask<T>(ParseResult line, Func<Connection.ClusterConnection, Task<T>> ask)
        where T : class
    {
        try
        {
            using var session = new CommandSession(environment, line, Patience);
            return ask(session.Cluster).GetAwaiter().GetResult();
        }
        catch (CommandFailure)
        {
            return null;
        }
    }
}
