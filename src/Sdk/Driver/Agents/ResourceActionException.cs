using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// An action on a resource cannot continue. Thrown from deep within an agent, it ends the action with its result, as if
/// the agent had returned it.
/// </summary>
public sealed class ResourceActionException : Exception
{
    /// <summary>Creates the error with the result that the caller gets.</summary>
    public ResourceActionException(ResourceResult result)
        : base(result?.Reason)
    {
        ArgumentNullException.ThrowIfNull(result);
        Result = result;
    }

    /// <summary>Creates the error for a failure that leaves open what the resource does now.</summary>
    /// <param name="outcome">Whether it may work if tried again, or elsewhere.</param>
    /// <param name="reason">One sentence: what was found, and what to do.</param>
    public ResourceActionException(Outcome outcome, string reason)
        : this(new ResourceResult(outcome, ResourceState.Unspecified, reason))
    {
    }

    /// <summary>Creates the error for a failure that may pass.</summary>
    public ResourceActionException(string reason)
        : this(Outcome.Failed, reason)
    {
    }

    /// <summary>Creates the error for a failure that may pass, with its cause.</summary>
    public ResourceActionException(string reason, Exception innerException)
        : base(reason, innerException)
    {
        Result = new ResourceResult(Outcome.Failed, ResourceState.Unspecified, reason);
    }

    /// <summary>Creates an error that says nothing.</summary>
    public ResourceActionException()
        : this("failed")
    {
    }

    /// <summary>How the action ended.</summary>
    public ResourceResult Result { get; }

    /// <summary>
    /// Whether a program that the agent works with is not installed. A look then finds nothing active, as with
    /// OCF_ERR_INSTALLED.
    /// </summary>
    public bool NotInstalled { get; init; }
}
