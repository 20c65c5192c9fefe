namespace Microkernel.Kernel.Membership;

/// <summary>Tells the next core of this boot when a pair last had its quorum.</summary>
internal interface IQuorumNote
{
    /// <summary>Returns the uptime that was written last; null if there is none.</summary>
    TimeSpan? Read();

    void Write(TimeSpan uptime);
}
