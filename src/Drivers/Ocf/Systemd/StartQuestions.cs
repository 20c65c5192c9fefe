using Microkernel.Driver;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>Brings the questions of <see cref="StartGuard"/> to <see cref="StartPolicy"/>, and answers them.</summary>
internal sealed class StartQuestions : IDisposable
{
    private const string NoAnswer = "the ocf driver does not answer";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(14);

    private readonly Lock _lock = new();
    private readonly string _folder;
    private readonly StartPolicy _policy;
    private readonly PausedTriggers _triggers;
    private readonly GuardedUnits _listed;
    private FileSystemWatcher? _watcher;
    private FileStream? _answering;

    public StartQuestions(
        string folder, IDriverSession session, StartPolicy policy, PausedTriggers triggers,
        GuardedUnits listed)
    {
        _listed = listed;
        _folder = folder;
        _policy = policy;
        _triggers = triggers;
        session.Deactivated += Dispose;
        session.Activated += Resume;
    }

    /// <summary>The script that asks about the unit in its argument.</summary>
    public string ScriptPath => Path.Combine(_folder, "ask");

    // The lock ends with the driver's program, which is idle once nothing is listed. One that is being restarted gets a
    // moment to come back.
    private string Script => $$"""
        cd "${0%/*}" && rm -f "refused/$1" "asked/$1" || exit 0
        is_absent='flock --shared --nonblock answering true'
        refuse() { printf '{{StartPolicy.Refusal("%s", NoAnswer, StartPolicy.WithoutCluster)}}' "$1" >"refused/$1"; }
        if $is_absent && systemctl is-active microkernel-driver-ocf 2>&1 | grep -qE '^(de)?activ'; then
            timeout 5 sh -c "while $is_absent; do sleep 0.1; done"
        fi
        if $is_absent; then
            {{_listed.HoldsInShell}} && refuse "$1"
        else
            true >"asked/$1"
            timeout 15 sh -c 'while [ -e "$0" ]; do sleep 0.02; done' "asked/$1" || refuse "$1"
        fi
        # The journal may not find out the unit of a child that has exited.
        [ ! -e "refused/$1" ] || printf '%s\n' "$(cat "refused/$1")"

        """;

    /// <summary>The file that exists if the last start of a unit was refused.</summary>
    public string RefusalOf(string unit) => Path.Combine(_folder, "refused", unit);

    /// <summary>Begins to answer, unless it does already; returns whether that has worked.</summary>
    public bool TryListen()
    {
        lock (_lock)
        {
            try
            {
                if (_watcher is null)
                {
                    Listen();
                }

                return true;
            }
            catch (IOException)
            {
                Dispose();
                return false;
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _answering?.Dispose();
            _watcher?.Dispose();
            _watcher = null;
        }
    }

    private void Resume()
    {
        if (Directory.Exists(_folder))
        {
            TryListen();
        }
    }

    private void Listen()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "refused"));
        WholeFile.Write(ScriptPath, Script);
        var asked = Directory.CreateDirectory(Path.Combine(_folder, "asked"));
        _watcher = new FileSystemWatcher(asked.FullName) { NotifyFilter = NotifyFilters.FileName };
        _watcher.Created += (sender, question) => _ = AnswerAsync(question.FullPath);
        _watcher.EnableRaisingEvents = true;
        // A new file, since a script or the driver's previous instance may hold the lock of the old one.
        var draft = Path.Combine(_folder, Path.GetRandomFileName());
        _answering = new FileStream(draft, FileMode.CreateNew, FileAccess.Write, FileShare.None);
        File.Move(draft, Path.Combine(_folder, "answering"), overwrite: true);
    }

    private async Task AnswerAsync(string question)
    {
        var unit = Path.GetFileName(question);
        var isDecided = false;
        try
        {
            using var patience = new CancellationTokenSource(Patience);
            var refusal = await _policy.FindRefusalAsync(unit, patience.Token);
            if (refusal is not null)
            {
                WholeFile.Write(RefusalOf(unit), refusal);
            }

            isDecided = true;
            await (refusal is null ? Task.CompletedTask : _triggers.PauseAsync(unit, patience.Token));
        }
        catch (Exception e) when (e is DBusExceptionBase or OperationCanceledException or IOException)
        {
            // The script refuses a listed unit that gets no answer.
        }

        if (isDecided || !_listed.Holds(unit))
        {
            File.Delete(question);
        }
    }
}
