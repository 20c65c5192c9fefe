using Microkernel.V1;

namespace Microkernel.Cli.Failures;

/// <summary>Gives each kind of mistake its exit code.</summary>
internal static class MistakeFailures
{
    /// <summary>Returns the failure for a mistake in the field that an option or argument fills.</summary>
    public static CommandFailure Of(RecipeMistake mistake, string option)
    {
        var (exitCode, message) = mistake.Kind switch
        {
            RecipeMistakeKind.Invalid => (ExitCodes.Usage, $"{option}: {mistake.Message}"),
            RecipeMistakeKind.NotFound => (ExitCodes.NotFound, $"{mistake.Message}."),
            RecipeMistakeKind.Refused => (ExitCodes.Refused, $"{mistake.Message}; nothing was changed."),
            _ => (ExitCodes.Failed, mistake.Message),
        };
        return new(exitCode, message, mistake.Remedy.Length > 0 ? mistake.Remedy : null, mistake.Details);
    }
}
