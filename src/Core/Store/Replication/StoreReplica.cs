using Microkernel.Store.Mvcc;
using Microkernel.Store.Watching;

namespace Microkernel.Store.Replication;

/// <summary>This member's copy of the store, and who watches it.</summary>
internal sealed class StoreReplica
{
    private TaskCompletionSource? _nextChange;

    public StoreReplica()
    {
        Contents = new StoreContents(Gate);
        Watches = new WatchHub(this);
    }

    /// <summary>Guards the contents; held briefly.</summary>
    public Lock Gate { get; } = new();

    /// <summary>Gets what is stored; use under the gate.</summary>
    public StoreContents Contents { get; private set; }

    public WatchHub Watches { get; }

    /// <summary>Returns the keys as they are now.</summary>
    public MvccView View()
    {
        lock (Gate)
        {
            return Contents.Keys.View();
        }
    }

    /// <summary>Returns what ends with the next command or snapshot; the caller holds the gate.</summary>
    public Task NextChange() => (_nextChange ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>Notes that a command was applied; the caller holds the gate.</summary>
    public void Changed()
    {
        _nextChange?.SetResult();
        _nextChange = null;
    }

    /// <summary>Takes over a state that the leader sent.</summary>
    public void Replace(StoreContents contents)
    {
        lock (Gate)
        {
            long before = Contents.Keys.Revision;
            Contents = contents;
            Watches.Restart(before);
            Changed();
        }
    }
}
