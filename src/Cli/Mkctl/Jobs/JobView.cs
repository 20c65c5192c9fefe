using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Drills;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Jobs;

/// <summary>Shows what a job has done since it was last shown, with the output of its commands.</summary>
internal sealed class JobView(CommandSession session) : IDisposable
{
    private int _shownNotes;
    private RemoteCommand? _command;
    private Progress? _progress;

    /// <summary>Prints how a job has ended.</summary>
    public static void Print(CommandSession session, Job job) => session.Print(
        job, [$"Job/{job.Id}"], () => session.Out.WriteLine(SafeText.Lines($"{job.Title()}: {job.Summary()}")));

    /// <summary>Shows what is new.</summary>
    public async Task ShowAsync(Job job, CancellationToken cancellation)
    {
        await ShowOutputAsync(cancellation);
        foreach (var note in job.Notes.Skip(_shownNotes))
        {
            EndProgress();
            session.Remark(note.Message);
            _shownNotes++;
            _command = note.CommandId.Length > 0 ? new RemoteCommand(session, note.Node) { Id = note.CommandId } : null;
            await ShowOutputAsync(cancellation);
        }

        if (_command is null && job.Waiting.Length > 0)
        {
            _progress ??= new Progress(session, "Waiting");
            _progress.Show(job.Waiting, job.Done, job.Total);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => EndProgress();

    private Task ShowOutputAsync(CancellationToken cancellation) =>
        _command is { ExitCode: null } running ? running.LookAsync(cancellation) : Task.CompletedTask;

    private void EndProgress()
    {
        _progress?.Dispose();
        _progress = null;
    }
}
