using System.CommandLine;
using System.Diagnostics;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Manifests;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl edit</c>: opens manifests in the user's editor, and applies what was changed.</summary>
internal sealed class EditCommand : ClusterCommand
{
    private readonly Argument<string> _kind = new("KIND") { Description = "Kind of the objects, or 'all'." };

    private readonly Argument<string[]> _names = new("NAME")
    {
        Description = "Names of the objects. Default: all objects of that kind.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Validate your edits and show what the cluster would do, without changing anything.",
    };

    /// <summary>Creates the command.</summary>
    public EditCommand(CommandEnvironment environment)
        : base("edit", "Change objects in your editor (VISUAL, EDITOR, else vi) and apply them.", environment)
    {
        Add(_kind);
        Add(_names);
        AddForce();
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl edit resource web", "Applies your changes when you save the file and quit the editor."),
        ("mkctl edit all", "Edits all objects. To delete one, use 'mkctl delete' instead."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var kind = KindArgument.ParseOrAll(session.Value(_kind));
        var names = (session.OptionalValue(_names) ?? []).Select(name => $"{kind?.Name}/{name}").ToList();
        if (kind is null && names.Count > 0)
        {
            throw CommandFailure.Usage("NAME", names[0][1..], "a KIND before it, not 'all'");
        }

        var objects = names.Count > 0
            ? await DeclaredObjects.FindAsync(session, names, cancellation)
            : await DeclaredObjects.ListAsync(session, kind?.Name, cancellation);
        if (objects.Count == 0)
        {
            throw new CommandFailure(ExitCodes.NotFound, $"There is no {kind?.Name ?? "object"} to edit.");
        }

        var before = ManifestWriter.ToYaml(objects);
        var folder = Directory.CreateTempSubdirectory("mkctl-edit-");
        var file = Path.Combine(folder.FullName, $"{(names.Count == 1 ? objects[0].Name() : "objects")}.yaml");
        await File.WriteAllTextAsync(file, before, cancellation);
        await OpenAsync(session, file, cancellation);
        if (await File.ReadAllTextAsync(file, cancellation) == before)
        {
            folder.Delete(recursive: true);
            session.Remark("Nothing was changed.");
            return ExitCodes.Ok;
        }

        try
        {
            var manifests = ManifestFiles.Read(session, [file]);
            var dryRun = session.Value(_dryRun);
            var answer = await ManifestApplier.ApplyAsync(session, manifests, dryRun, cancellation);
            await ManifestApplier.PrintAsync(session, manifests.Select(m => m.Object), answer, dryRun, cancellation);
        }
        catch (CommandFailure e)
        {
            // An hour's work in an editor is not thrown away for a typing error.
            throw new CommandFailure(
                e.ExitCode, e.Message, $"Your text is kept. Fix it there, then: mkctl apply -f {file}", e.Details);
        }

        folder.Delete(recursive: true);
        return ExitCodes.Ok;
    }

    private static async Task OpenAsync(CommandSession session, string file, CancellationToken cancellation)
    {
        string?[] wanted = [session.Terminal.Environment("VISUAL"), session.Terminal.Environment("EDITOR"), "vi"];
        var editor = wanted.First(name => !string.IsNullOrWhiteSpace(name))!;
        // Through a shell, since EDITOR may have arguments, as "code --wait".
        using var process = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", $"{editor} \"$1\"", "sh", file]))!;
        await process.WaitForExitAsync(cancellation);
        if (process.ExitCode != 0)
        {
            throw new CommandFailure(
                ExitCodes.Failed, $"The editor '{editor}' exited with {process.ExitCode}; nothing was changed.",
                $"Set EDITOR to another program. Your text is in {file}.");
        }
    }
}
