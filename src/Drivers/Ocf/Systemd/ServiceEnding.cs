namespace Microkernel.Drivers.Ocf;

/// <summary>How the last run of a service has ended (org.freedesktop.systemd1(5), "Service Unit Objects").</summary>
/// <param name="Result">As "exit-code" or "timeout".</param>
/// <param name="Code">How its main process has ended, as <c>si_code</c> of waitid(2); 0 if it never ran.</param>
/// <param name="Status">The exit status of that process, or its signal.</param>
internal sealed record ServiceEnding(string Result, int Code, int Status)
{
    private const int Exited = 1, Killed = 2, Dumped = 3;
    private const int Terminate = 15;

    /// <summary>Gets whether it was asked to end, as in a shutdown.</summary>
    public bool IsStop => (Code, Status) == (Killed, Terminate);

    /// <summary>Gets it for people, as "exited with status 3".</summary>
    public string Text => (Result, Code) switch
    {
        ("exit-code", Exited) when Status != 0 => $"exited with status {Status}",
        ("signal" or "core-dump", Killed or Dumped) => $"was killed by signal {Status}",
        ("oom-kill", _) => "ran out of memory",
        ("timeout", _) => "timed out",
        _ => $"failed with the result \"{Result}\"",
    };
}
