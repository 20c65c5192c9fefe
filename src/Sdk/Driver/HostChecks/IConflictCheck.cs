using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>Finds what on this host would do harm together with resources that are about to be declared.</summary>
public interface IConflictCheck
{
    /// <summary>Returns, by the name of a resource, its conflict and how to end it. It changes nothing.</summary>
    Task<FindConflictsResponse> FindAsync(
        IReadOnlyList<CheckedResource> resources, CancellationToken cancellationToken);
}
