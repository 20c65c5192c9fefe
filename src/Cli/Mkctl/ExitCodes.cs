namespace Microkernel.Cli;

/// <summary>What <c>mkctl</c> ends with. docs/generate puts the other comments here into the manual.</summary>
/// <remarks>
/// Exit code 0 means that your request has been carried out, or will be. <c>move</c>, <c>restart</c>, <c>enable</c>,
/// <c>disable</c>, <c>ban</c>, <c>standby</c>, <c>node down</c>, <c>cluster stop</c> and <c>node remove</c> first check
/// that they can take effect. If they cannot, they change nothing, explain why, and exit with 4.
/// <para>
/// A command that cannot take effect yet succeeds with a warning if you add <c>--force</c>, if it only declares
/// configuration, or if the cluster cannot tell yet, as while it probes or fences. Without <c>--wait</c>, so do
/// <c>enable</c>, <c>disable</c> and <c>ban</c> while the cluster is in maintenance, and <c>enable</c> of a resource
/// whose dependency is disabled or whose node is in maintenance. <c>mkctl status</c> lists the request as pending.
/// </para>
/// <para>
/// <c>--wait</c> returns when the request is complete, or exits with 1 as soon as it is certain to fail; the request
/// then remains pending. It also fails if a service that the request has interrupted stays down, unless you asked for
/// that. Services that the request does not touch make no difference.
/// </para>
/// <para>
/// Interrupting a command leaves nothing half done, because it sends a single request. The exceptions are <c>init</c>,
/// <c>join</c> and <c>restore</c>, which write files on their host, and jobs, <c>node upgrade</c> and <c>migrate</c>,
/// which take several steps.
/// </para>
/// </remarks>
internal static class ExitCodes
{
    /// <summary>The request is done or will be. For <c>status</c>, nothing needs attention.</summary>
    public const int Ok = 0;

    /// <summary>
    /// Any other failure, such as unverified fencing, an obstacle during <c>--wait</c>, or a declined prompt.
    /// </summary>
    public const int Failed = 1;

    /// <summary>The command line is wrong. Nothing was sent.</summary>
    public const int Usage = 2;

    /// <summary>No server with a quorum and a leader could be reached, or the connection broke.</summary>
    public const int Unreachable = 3;

    /// <summary>The request is invalid, or the cluster's state forbids it. Nothing was changed.</summary>
    public const int Refused = 4;

    /// <summary>Somebody else changed the object first. Nothing was changed.</summary>
    public const int Conflict = 5;

    /// <summary><c>--timeout</c> has passed, and the outcome is unknown. It is safe to repeat the command.</summary>
    public const int Timeout = 6;

    /// <summary>The named object does not exist.</summary>
    public const int NotFound = 7;

    /// <summary><c>status</c>, <c>doctor</c> or <c>drill</c> found problems, but no critical ones.</summary>
    public const int Warnings = 10;

    /// <summary><c>status</c>, <c>doctor</c> or <c>drill</c> found critical problems, or there is no quorum.</summary>
    public const int Critical = 11;

    /// <summary><c>log</c> found that the data directory is damaged.</summary>
    public const int Damaged = 12;

    /// <summary><c>diff --exit-code</c> or <c>migrate</c> found differences.</summary>
    public const int Different = 13;

    /// <summary>The command was interrupted with Ctrl-C. Shells count that as 128 + SIGINT.</summary>
    public const int Interrupted = 130;
}
