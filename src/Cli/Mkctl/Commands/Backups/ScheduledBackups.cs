using System.Globalization;
using Etcdserverpb;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Cli.Commands.Backups;

/// <summary>This node's schedule of backups. It is in the store, so the status sees one that is missed.</summary>
internal sealed class ScheduledBackups(CommandSession session, string cluster, string node, CancellationToken ct)
{
    private readonly ByteString _key = ByteString.CopyFromUtf8($"/microkernel/backups/{node}");

    public string NodeName => node;

    public static async Task<ScheduledBackups> OpenAsync(CommandSession session, CancellationToken ct)
    {
        if (!session.IsClusterNamed)
        {
            session.ConnectTo(session.Terminal.LocalCore);
        }

        var status = await session.ReadStatusAsync("Asking for this node's name", ct);
        return new ScheduledBackups(session, status.Cluster, status.Node, ct);
    }

    /// <summary>Returns the schedule; null if there is none. It needs a quorum, as a backup does.</summary>
    public async Task<BackupSchedule?> ReadAsync()
    {
        var found = await session.ReadAsync(
            "Reading the schedule",
            (invoker, options) => new KV.KVClient(invoker).RangeAsync(new() { Key = _key }, options), ct);
        return found.Kvs is [var pair] ? BackupSchedule.Parser.ParseFrom(pair.Value) : null;
    }

    /// <summary>Replaces a schedule, unless somebody else has changed it meanwhile. Null stands for none.</summary>
    public Task ReplaceAsync(BackupSchedule? before, BackupSchedule? next)
    {
        var request = new TxnRequest();
        request.Compare.Add(before is null
            ? new Compare { Key = _key, Target = Compare.Types.CompareTarget.Mod, ModRevision = 0 }
            : new Compare { Key = _key, Target = Compare.Types.CompareTarget.Value, Value = before.ToByteString() });
        request.Success.Add(next is null
            ? new RequestOp { RequestDeleteRange = new() { Key = _key } }
            : new RequestOp { RequestPut = new() { Key = _key, Value = next.ToByteString() } });
        return session.CallAsync(
            "Recording the schedule", (invoker, options) => new KV.KVClient(invoker).TxnAsync(request, options), ct);
    }

    /// <summary>Takes and verifies a backup, deletes the oldest ones, and returns the schedule as it is then.</summary>
    /// <param name="schedule">The stored schedule.</param>
    /// <param name="daemon">Adds and checks the keys.</param>
    /// <param name="afterFailure">What is stored instead, given the reason.</param>
    public async Task<BackupSchedule> TakeAsync(
        BackupSchedule schedule, LocalDaemon daemon, Func<string, BackupSchedule?> afterFailure)
    {
        var taken = new BackupSchedule(schedule) { Last = session.Terminal.Time.GetUtcNow().ToTimestamp() };
        taken.Failure = "";
        try
        {
            await BackupDownload.SaveAsync(session, LastFile(taken), draft => FinishAsync(draft, taken, daemon), ct);
            // The new file stays even if the clock was set back.
            Directory.GetFiles(taken.Directory, $"{cluster}-{node}-????????T??????.???Z.mkb").Except([LastFile(taken)])
                .OrderDescending(StringComparer.Ordinal).Skip((int)taken.Keep - 1).ToList().ForEach(File.Delete);
        }
        catch (Exception e) when (e is CommandFailure or IOException or UnauthorizedAccessException)
        {
            await ReplaceAsync(schedule, afterFailure(e.Message.ReplaceLineEndings(" ")));
            throw;
        }

        await ReplaceAsync(schedule, taken);
        return taken;
    }

    public void Print(BackupSchedule schedule) => session.Print(schedule, [LastFile(schedule)], () =>
    {
        session.Out.WriteLine(
            $"{node} takes a backup {(schedule.PassphraseFile.Length > 0 ? "with" : "without")} keys every "
            + $"{DurationText.Format(schedule.Interval.ToTimeSpan())}, and keeps {schedule.Keep}.");
        session.Out.WriteLine($"The last one is {LastFile(schedule)}.");
    });

    private string LastFile(BackupSchedule schedule) => Path.Combine(schedule.Directory, string.Create(
        CultureInfo.InvariantCulture, $"{cluster}-{node}-{schedule.Last.ToDateTime():yyyyMMdd'T'HHmmss.fff}Z.mkb"));

    private async Task FinishAsync(string draft, BackupSchedule schedule, LocalDaemon daemon)
    {
        var passphrase = schedule.PassphraseFile.Length > 0
            ? PassphraseOption.ReadInUse(schedule.PassphraseFile)
            : null;
        if (passphrase is not null)
        {
            await daemon.RunAsync(session, ["add-keys", draft], passphrase, ct);
        }

        await daemon.RunAsync(session, ["verify-backup", draft], passphrase, ct);
    }
}
