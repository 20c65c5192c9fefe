namespace Microkernel.Drivers.Dlm.Membership;

/// <summary>Is told how far the group's views have come on this node.</summary>
internal interface IMembershipObserver
{
    /// <summary>Lockspaces are stopped, and wait for other nodes.</summary>
    void Waiting();

    /// <summary>The last view has been applied, or the group was left.</summary>
    void Applied(LockspaceController keeper);
}
