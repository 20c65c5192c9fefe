using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Contexts;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl context list</c>: the saved connections.</summary>
internal sealed class ContextListCommand(CommandEnvironment environment)
    : ClusterCommand("list", "Show the saved connections; the current one is marked.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl context list", "Lists the names for --context and 'mkctl context use'.")];

    /// <inheritdoc/>
    protected override Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var file = ContextFile.Read(ContextFile.Locate(session.Terminal.Environment));
        var contexts = file?.Contexts.OrderBy(pair => pair.Key, StringComparer.Ordinal).ToList() ?? [];
        var answer = StructuredResult.Of(
            ("current", file?.Current ?? string.Empty),
            ("contexts", contexts.Select(pair => StructuredResult.Of(
                ("name", pair.Key), ("servers", pair.Value.Servers)))));
        session.Print(answer, contexts.Select(pair => pair.Key), () =>
        {
            var table = new TextTable("CURRENT", "NAME", "SERVERS");
            foreach (var (name, context) in contexts)
            {
                table.Add(name == file!.Current ? "*" : string.Empty, name, string.Join(' ', context.Servers));
            }

            table.Write(session.Out, session.Style, session.TableWidth);
        });
        return Task.FromResult(ExitCodes.Ok);
    }
}

/// <summary>A command that changes the file of contexts.</summary>
internal abstract class ContextChangeCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("CONTEXT") { Description = "Name of the context." };

    /// <summary>Creates the command.</summary>
    protected ContextChangeCommand(string name, string description, CommandEnvironment environment)
        : base(name, description, environment) => Add(_name);

    /// <summary>Changes the file; answers what was done.</summary>
    protected abstract string Change(CommandSession session, ContextFile? file, ContextEditor editor, string name);

    /// <summary>Fails where there is no such context.</summary>
    protected static void CheckKnown(ContextFile? file, string name)
    {
        if (file?.Contexts.ContainsKey(name) != true)
        {
            throw new CommandFailure(
                ExitCodes.NotFound, $"There is no context '{name}'.",
                "'mkctl context list' shows the saved connections.");
        }
    }

    /// <inheritdoc/>
    protected override Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var path = ContextFile.Locate(session.Terminal.Environment) ?? throw new CommandFailure(
            ExitCodes.Usage, "The file of your contexts cannot be located.", "Set HOME or XDG_CONFIG_HOME.");
        var name = session.Value(_name);
        var editor = new ContextEditor(path);
        var done = Change(session, ContextFile.Read(path), editor, name);
        editor.Save();
        session.Print(
            StructuredResult.Of(("context", name), ("file", path)), [name], () => session.Out.WriteLine(done));
        return Task.FromResult(ExitCodes.Ok);
    }
}

/// <summary><c>mkctl context use</c>: chooses the cluster that is meant where none is named.</summary>
internal sealed class ContextUseCommand(CommandEnvironment environment)
    : ContextChangeCommand("use", "Choose the connection that is used by default.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl context use office", "From now on, for this user.")];

    /// <inheritdoc/>
    protected override string Change(CommandSession session, ContextFile? file, ContextEditor editor, string name)
    {
        CheckKnown(file, name);
        editor.Use(name);
        return $"{name} is the current context.";
    }
}

/// <summary><c>mkctl context add</c>: gives a cluster a name.</summary>
internal sealed class ContextAddCommand(CommandEnvironment environment)
    : ContextChangeCommand(
        "add",
            "Save a connection under a name. Give its addresses with --server, and its certificate files with "
            + "--ca, --cert and --key.",
        environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl context add office --server vapp1,vapp2 --cert me.crt --key me.key",
            "With the files of 'mkctl cert issue', and --ca ca.crt."),
    ];

    /// <inheritdoc/>
    protected override string Change(CommandSession session, ContextFile? file, ContextEditor editor, string name)
    {
        if (session.GivenServers is not { Count: > 0 } servers)
        {
            throw CommandFailure.Usage(
                "--server", null, "missing: where the cluster is reached, such as vapp1:7400,vapp2:7400");
        }

        if (file?.Contexts.ContainsKey(name) == true)
        {
            throw new CommandFailure(
                ExitCodes.Conflict, $"There is a context '{name}'.",
                $"Choose another name, or run 'mkctl context delete {name}'.");
        }

        editor.Add(name, servers.Select(server => server.Text), Absolute(session.GivenCredentials));
        if (file?.Current is null)
        {
            editor.Use(name);
        }

        return $"{name} is {string.Join(", ", servers.Select(server => server.Text))}.";
    }

    private static ClientCredentials Absolute(ClientCredentials given) => given with
    {
        Authorities = Absolute(given.Authorities),
        Certificate = Absolute(given.Certificate),
        Key = Absolute(given.Key),
    };

    private static string? Absolute(string? file) => file is null ? null : Path.GetFullPath(file);
}

/// <summary><c>mkctl context delete</c>: forgets a name; the cluster is not touched.</summary>
internal sealed class ContextDeleteCommand(CommandEnvironment environment)
    : ContextChangeCommand("delete", "Delete a saved connection; the cluster is not touched.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl context delete office", "Its certificate files stay where they are.")];

    /// <inheritdoc/>
    protected override string Change(CommandSession session, ContextFile? file, ContextEditor editor, string name)
    {
        CheckKnown(file, name);
        editor.Remove(name);
        return $"{name} is forgotten.";
    }
}
