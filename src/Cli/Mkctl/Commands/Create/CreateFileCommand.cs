using System.CommandLine;
using System.Text;
using System.Text.Unicode;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create file</c>: a file that is equal on all hosts.</summary>
internal sealed class CreateFileCommand : CreateCommand
{
    private const string SecretKey = "content";

    private readonly Argument<string> _name = new("NAME") { Description = "Its name." };

    private readonly Option<string> _from = new("--from")
    {
        Description = "The local file to read, or - for standard input; at most 512 KiB.",
        HelpName = "FILE",
        Required = true,
    };

    private readonly Option<string?> _path = new("--path")
    {
        Description =
            "Where it is on the hosts. Default: the absolute path of --from, whose owner and group it then keeps.",
        HelpName = "PATH",
    };

    private readonly Option<string?> _owner =
        new("--owner") { Description = "Its user, by name or number. Default: root.", HelpName = "USER" };
    private readonly Option<string?> _group =
        new("--group") { Description = "Its group, by name or number. Default: root.", HelpName = "GROUP" };
    private readonly Option<string?> _mode =
        new("--mode") { Description = "Its permissions, such as 0640. Default: those of --from.", HelpName = "MODE" };

    private readonly Option<bool> _secret = new("--secret")
    {
        Description =
            "Store the content, which must be text, in a Secret of the same name. Otherwise every viewer can read it.",
    };

    private readonly Option<bool> _replace = new("--replace")
    {
        Description = "Replace the content of an existing File. Settings that you omit are kept.",
    };

    private readonly ChoiceOption<OnChange> _onChange = new(
        "--on-change", "What a change does to the running resources that need it. Default: report.",
        OnChange.Report, OnChange.Reload, OnChange.Restart);

    private LocalFile? _source;

    /// <summary>Creates the command.</summary>
    public CreateFileCommand(CommandEnvironment environment)
        : base("file", "Distribute a file to all hosts, before the resources that need it start.", environment)
    {
        Add(_name);
        foreach (var option in new Option[] { _from, _path, _owner, _group, _mode, _secret, _replace })
        {
            Add(option);
        }

        _onChange.AddTo(this);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create file vm1 --from /etc/libvirt/ha/vm1.xml", "This host's file, on all hosts."),
        ("mkctl create file key --from site.key --path /etc/ssl/site.key --secret", "Viewers cannot read it."),
        ("mkctl create file vm1 --from vm1.xml --replace --dry-run", "New content, and which resources it concerns."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var source = _source ??= await LocalFile.ReadAsync(session.Terminal.In, session.Value(_from)!, cancellation);
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        var there = all.FirstOrDefault(o => o.File is not null && o.Name() == name);
        if (there is not null && !session.Value(_replace))
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"There is already a File named '{name}'; nothing was changed.",
                "To give it this content, add --replace.");
        }

        var declared = there
            ?? new V1.Object { Metadata = Named(name), File = New(session, source) };
        var file = declared.File;
        (file.Path, file.Owner, file.Group, file.Mode) = (
            session.Value(_path) ?? file.Path, session.Value(_owner) ?? file.Owner, session.Value(_group) ?? file.Group,
            session.Value(_mode) ?? file.Mode);
        file.OnChange = _onChange.Read(session) is not OnChange.Unspecified and var given ? given : file.OnChange;
        if (session.Value(_secret) || file.Secret is not null)
        {
            return [IntoSecret(session, all, declared, source), declared];
        }

        if (source.Mode is { } mode && !mode.HasFlag(UnixFileMode.OtherRead))
        {
            session.Remark(
                $"warning: {source.Path} is not readable for all here, but every viewer of the cluster can read File/{name}. "
                    + "--secret keeps it from them.", Tone.Warning);
        }

        file.SetContent(source.Content);
        return [declared];
    }

    private FileSpec New(CommandSession session, LocalFile source)
    {
        var path = session.Value(_path) ?? (source.Mode is not null && Path.IsPathRooted(source.Path)
            ? Path.GetFullPath(source.Path)
            : throw CommandFailure.Usage(
                "--path", null, "missing: where the file is on the hosts, such as /etc/xen/vm1.cfg"));
        var file = new FileSpec { Path = path };
        // The file itself is taken over: its service must be able to read it as before.
        var isInPlace = source.Mode is not null && Path.GetFullPath(source.Path) == path;
        if (isInPlace)
        {
            (file.Owner, file.Group) = source.Owners();
        }

        if (source.Mode is { } mode && (isInPlace || !session.Value(_secret)))
        {
            file.Mode = Convert.ToString((int)mode, 8).PadLeft(4, '0');
        }

        return file;
    }

    private V1.Object IntoSecret(
        CommandSession session, IReadOnlyList<V1.Object> all, V1.Object declared, LocalFile source)
    {
        if (source.Content.Length == 0 || !Utf8.IsValid(source.Content))
        {
            throw CommandFailure.Usage(
                "--from", source.Path, "a text in UTF-8 that is not empty: a Secret holds nothing else");
        }

        var reference = declared.File.Secret ?? new SecretReference { Secret = declared.Name(), Key = SecretKey };
        var secret = all.FirstOrDefault(o => o.SpecCase == SpecCase.Secret && o.Name() == reference.Secret)
            ?? new V1.Object { Metadata = Named(reference.Secret), Secret = new SecretSpec() };
        if (secret.Secret.Values.ContainsKey(reference.Key) && !session.Value(_replace))
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{secret.Title()} has a value '{reference.Key}' already; nothing was changed.",
                "To overwrite it, add --replace.");
        }

        secret.Secret.Values[reference.Key] = Encoding.UTF8.GetString(source.Content);
        declared.File.Secret = reference;
        return secret;
    }
}
