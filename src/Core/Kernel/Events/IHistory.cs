using Microkernel.V1;

namespace Microkernel.Kernel.Events;

/// <summary>Receives the records of what happened on this node. Nothing waits for it.</summary>
internal interface IHistory
{
    /// <summary>Whether records are kept. If they are not, costly ones are not made.</summary>
    bool HasJournal { get; }

    /// <summary>Takes a record, and fills in its node, number and time.</summary>
    void Record(HistoryRecord record);
}
