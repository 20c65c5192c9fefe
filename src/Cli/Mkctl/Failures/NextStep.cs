namespace Microkernel.Cli.Failures;

/// <summary>What to do about a failure that does not say it itself.</summary>
internal static class NextStep
{
    /// <summary>Returns the advice for an exit code.</summary>
    public static string Of(int exitCode) => exitCode switch
    {
        ExitCodes.Unreachable => "Run 'mkctl doctor' on a node to see what is wrong there.",
        ExitCodes.Refused => "Fix the problem above and try again; nothing was changed.",
        ExitCodes.Conflict => "Read it again with 'mkctl get', then repeat.",
        ExitCodes.Timeout => "Check with 'mkctl status' whether it was done. It is safe to repeat the command.",
        ExitCodes.NotFound => "'mkctl get all -o name' lists all objects.",
        ExitCodes.Damaged => "Let the node leave and join again: 'mkctl node replace --help'.",
        _ => "'mkctl status' shows the state of the cluster, 'mkctl doctor' that of this host.",
    };
}
