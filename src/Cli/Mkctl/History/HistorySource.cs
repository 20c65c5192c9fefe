using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Journal.Storage;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Cli.History;

/// <summary>
/// Where commands about the past read: the journals of the cluster, or the files of one while the cluster is down.
/// </summary>
internal sealed class HistorySource
{
    private readonly Option<string> _directory = new("--directory")
    {
        Description =
            "Read the journal's files in this "
            + "directory, such as " + JournalOptions.DirectoryDefault + ", instead of asking the cluster.",
        HelpName = "DIR",
    };

    /// <summary>Adds the option to a command.</summary>
    public void AddTo(Command command) => command.Add(_directory);

    /// <summary>Tells whether files are read.</summary>
    public bool IsDirectory(CommandSession session) => session.Value(_directory) is not null;

    /// <summary>Reads records one by one.</summary>
    /// <exception cref="CommandFailure">There is no journal to read.</exception>
    public async Task ReadAsync(
        CommandSession session, ListHistoryRequest request, Action<HistoryRecord> take, CancellationToken cancellation)
    {
        if (session.Value(_directory) is { } directory)
        {
            ReadFiles(session, directory, request, take, cancellation);
            return;
        }

        await session.Cluster.ReadAsync(
            (invoker, options) => new HistoryService.HistoryServiceClient(invoker).ListHistory(request, options),
            answer =>
            {
                if (answer.Record is { } record)
                {
                    take(record);
                }
                else
                {
                    session.Remark($"Not read: {answer.Missing}.", Tone.Warning);
                }
            },
            cancellation);
    }

    /// <summary>Reads the newest record up to a moment, with its details; null when there is none.</summary>
    public async Task<HistoryRecord?> FindLastAsync(
        CommandSession session, HistoryKind kind, string resource, DateTimeOffset until, CancellationToken cancellation)
    {
        HistoryRecord? found = null;
        var request = new ListHistoryRequest
        {
            Kind = kind,
            Resource = resource,
            Until = until.ToTimestamp(),
            NewestFirst = true,
            Limit = 1,
            Details = true,
        };
        await ReadAsync(session, request, record => found = record, cancellation);
        return found;
    }

    private static void ReadFiles(
        CommandSession session, string directory, ListHistoryRequest request, Action<HistoryRecord> take,
        CancellationToken cancellation)
    {
        if (!Directory.Exists(directory))
        {
            throw CommandFailure.Usage("--directory", directory, "the folder of a journal");
        }

        var reader = new JournalReader(
            directory,
            (path, reason) => session.Remark($"{path} is damaged, some records are missing: {reason}", Tone.Bad));
        foreach (var record in reader.Read(HistoryRecords.Question(request)))
        {
            cancellation.ThrowIfCancellationRequested();
            take(HistoryRecords.Unpack(record));
        }
    }
}
