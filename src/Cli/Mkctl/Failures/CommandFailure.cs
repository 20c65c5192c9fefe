using Grpc.Core;

namespace Microkernel.Cli.Failures;

/// <summary>Ends a command with a message, an exit code and what to do next.</summary>
internal sealed class CommandFailure(
    int exitCode, string message, string? next = null, IReadOnlyList<string>? details = null)
    : Exception(message)
{
    /// <summary>Gets what the process ends with.</summary>
    public int ExitCode { get; } = exitCode;

    /// <summary>Gets what the user can do about it; null for what the exit code advises.</summary>
    public string? Next { get; } = next;

    /// <summary>Gets further facts, one a line.</summary>
    public IReadOnlyList<string> Details { get; } = details ?? [];

    /// <summary>Gets whether the cluster does not know the call, as a core of an earlier version does not.</summary>
    public bool IsUnknownCall => Refusal is StatusCode.Unimplemented;

    /// <summary>Gets the status with which a server has refused the call; null for any other failure.</summary>
    public StatusCode? Refusal { get; init; }

    /// <summary>Gets whether the cluster has refused the caller's role or credentials.</summary>
    public bool IsDenied => Refusal is StatusCode.PermissionDenied or StatusCode.Unauthenticated;

    /// <summary>Gets why the call failed, if the cluster has given a code.</summary>
    public V1.CallFailureCode Code { get; init; }

    /// <summary>Creates a failure of the command line: an option or argument, its value, what was expected.</summary>
    public static CommandFailure Usage(string option, string? value, string expected) =>
        new(ExitCodes.Usage, value is null ? $"{option}: {expected}" : $"{option}: '{value}': expected {expected}");
}
