using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>What it means for a resource that a program cannot be started.</summary>
public static class ToolStartExceptionExtensions
{
    /// <summary>
    /// What is known of a resource whose agent this is: a look without an agent finds nothing active.
    /// </summary>
    public static ResourceState StateFor(this ToolStartException error, ResourceAction action) =>
        error is { IsMissing: true } && action == ResourceAction.Monitor
            ? ResourceState.Stopped
            : ResourceState.Unspecified;
}
