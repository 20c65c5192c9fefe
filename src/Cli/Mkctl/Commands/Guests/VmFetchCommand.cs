using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm fetch</c>.</summary>
internal sealed class VmFetchCommand : ClusterCommand
{
    private readonly Argument<string> _backup = new("GUEST|BACKUP")
    {
        Description = "A guest, for its newest backup, or a backup's path, as 'mkctl vm backups' lists it.",
    };

    private readonly Argument<string> _path = new("PATH") { Description = "The file's path in the guest." };

    private readonly Option<string?> _to = new("--to")
    {
        Description = "The new local file. Default: the file's own name, in the current directory.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _from = new("--from")
    {
        Description = "The host that has the backup, if the hosts do not share its directory.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public VmFetchCommand(CommandEnvironment environment)
        : base("fetch", "Copy one file out of a guest's backup.", environment)
    {
        Add(_backup);
        Add(_path);
        Add(_to);
        Add(_from);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm fetch web /etc/fstab", "The hosts need the package guestfs-tools."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(10);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new FetchGuestFileRequest
        {
            Node = session.Value(_from) ?? "",
            Backup = VmBackupsCommand.PlaceOf(session, _backup, await StorageCalls.ReadAsync(session, cancellation)),
            Path = session.Value(_path),
        };
        var target = LocalFiles.PathOf(session, _to) ?? Path.GetFullPath($"./{request.Path.Split('/', '\\')[^1]}");
        if (Path.Exists(target))
        {
            throw new CommandFailure(ExitCodes.Refused, $"{target} exists.", $"Name a new file with {_to.Name}.");
        }

        var bytes = await SaveAsync(session, request, target, cancellation);
        session.Print(
            new Struct { Fields = { ["file"] = Value.ForString(target), ["bytes"] = Value.ForNumber(bytes) } },
            [target], () => session.Out.WriteLine($"{request.Path} is saved as {target}, with {bytes} bytes."));
        return ExitCodes.Ok;
    }

    /// <summary>The file gets its name only when it is whole.</summary>
    private static async Task<long> SaveAsync(
        CommandSession session, FetchGuestFileRequest request, string target, CancellationToken cancellation)
    {
        using var progress = new Progress(session, $"Fetching {request.Path}");
        var partial = $"{target}.{Path.GetRandomFileName()}";
        try
        {
            await using var file = new FileStream(partial, new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.Write,
                UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
            });
            progress.Show("opening the backup");
            await session.Cluster.ReadAsync(
                (via, options) => new GuestService.GuestServiceClient(via).FetchGuestFile(request, options),
                piece =>
                {
                    file.Write(piece.Data.Span);
                    progress.Show($"{file.Position >> 20} MiB");
                },
                cancellation);
            file.Flush(flushToDisk: true);
            File.Move(partial, target);
            return file.Position;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCodes.Failed, $"{target} cannot be written: {e.Message}");
        }
        finally
        {
            if (File.Exists(partial))
            {
                File.Delete(partial);
            }
        }
    }
}
