using System.CommandLine;
using Google.Protobuf.Reflection;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Cli.Explain;

/// <summary><c>mkctl explain</c>: what a problem code or a field of a manifest means.</summary>
internal sealed class ExplainCommand : ClusterCommand
{
    private readonly Argument<string> _path = new("KIND")
    {
        Description = "A kind, a field of it (KIND.spec.FIELD), or a problem code such as MK-NODE-OFFLINE.",
    };

    private readonly Option<bool> _recursive = new("--recursive")
    {
        Description = "Also show nested fields.",
    };

    /// <summary>Creates the command.</summary>
    public ExplainCommand(CommandEnvironment environment)
        : base("explain", "Explain a problem code, or the fields of manifests.", environment)
    {
        Add(_path);
        Add(_recursive);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl explain MK-NODE-OFFLINE", "What this problem means, and what to do about it."),
        ("mkctl explain resource", "The fields of a resource."),
        ("mkctl explain resource.spec.operations", "The fields of one operation."),
        ("mkctl explain cluster.heartbeatTimeout", "One field; 'spec' may be left out."),
    ];

    /// <inheritdoc/>
    protected override Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (!KindArgument.TryParse(session.Value(_path), out _) && Runbook.CodeOf(session.Value(_path)) is { } code)
        {
            var runbook = Runbook.Find(code);
            session.Print(
                StructuredResult.Of(("code", runbook.Code), ("description", runbook.Markdown)), [runbook.Code],
                () => Show(session, runbook));
            return Task.FromResult(ExitCodes.Ok);
        }

        var comments = ProtoComments.Read();
        var subject = Subject.Find(session.Value(_path));
        var fields = subject.Fields is null
            ? []
            : Explained.Of(subject.Fields, comments, subject.Path, session.Value(_recursive)).ToList();
        var text = comments.Of((IDescriptor?)subject.Field ?? subject.Fields!);
        session.Print(
            StructuredResult.Of(
                ("path", subject.Path), ("description", text),
                ("fields", fields.Select(field => field.ToFacts()))),
            fields.Select(field => field.Path),
            () => Show(session, subject, text, fields, comments));
        return Task.FromResult(ExitCodes.Ok);
    }

    private static void Show(CommandSession session, Runbook runbook)
    {
        session.Out.WriteLine(session.Style.Paint(runbook.Code, Tone.Strong));
        foreach (var line in runbook.Lines(Math.Clamp(session.Terminal.Width, 20, 120)))
        {
            session.Out.WriteLine(line);
        }

        if (runbook.Pages.Any())
        {
            session.Out.WriteLine($"\nSee also:\n  {string.Join("\n  ", runbook.Pages)}");
        }
    }

    private static void Show(
        CommandSession session, Subject subject, string text, IReadOnlyList<Explained> fields, ProtoComments comments)
    {
        var form = subject.Field is { } field ? $": {FieldFormats.Of(field)}" : string.Empty;
        session.Out.WriteLine(session.Style.Paint(subject.Path + form, Tone.Strong));
        Write(session, text, indent: 2);
        if (subject.Field is { FieldType: FieldType.Enum } choice)
        {
            foreach (var value in choice.EnumType.Values.Where(value => value.Number != 0))
            {
                session.Out.WriteLine($"  {EnumNames.Format(choice.EnumType, value.Number)}");
                Write(session, comments.Of(value), indent: 6);
            }
        }

        foreach (var explained in fields)
        {
            session.Out.WriteLine();
            session.Out.WriteLine(
                $"{session.Style.Paint(explained.Path, Tone.Strong)}: {explained.Form}{(explained.IsRequired ? " (required)" : "")}");
            Write(session, explained.Text, indent: 6);
        }
    }

    private static void Write(CommandSession session, string text, int indent)
    {
        foreach (var line in TextWrap.Wrap(text, Math.Min(session.Terminal.Width, 120) - indent))
        {
            session.Out.WriteLine(new string(' ', indent) + line);
        }
    }

    /// <summary>What is asked about.</summary>
    /// <param name="Path">Its path, from the kind.</param>
    /// <param name="Field">The field; null for a whole kind.</param>
    /// <param name="Fields">The message whose fields it has; null for a single value.</param>
    private sealed record Subject(string Path, FieldDescriptor? Field, MessageDescriptor? Fields)
    {
        public static Subject Find(string path)
        {
            var names = path.Split('.');
            var kind = KindArgument.Parse(names[0]);
            var found = new Subject(kind.Name, null, kind.Spec);
            foreach (var name in names.Skip(1).SkipWhile((name, index) => index == 0 && name == "spec"))
            {
                var fields = found.Fields?.Fields.InDeclarationOrder() ?? [];
                var field = fields.FirstOrDefault(f => f.JsonName.Equals(name, StringComparison.OrdinalIgnoreCase)
                    || f.Name == name);
                if (field is null)
                {
                    var near = NearestName.Find(name, fields.Select(f => f.JsonName));
                    throw new CommandFailure(
                        ExitCodes.NotFound,
                        $"{found.Path} has no field '{name}'.{(near is null ? "" : $" Did you mean '{near}'?")}",
                        $"mkctl explain {(found.Fields is null ? kind.Name : found.Path)}");
                }

                var parent = found.Field is null ? $"{kind.Name}.spec" : found.Path;
                found = new Subject($"{parent}.{field.JsonName}", field, FieldFormats.FieldsOf(field));
            }

            return found;
        }
    }
}
