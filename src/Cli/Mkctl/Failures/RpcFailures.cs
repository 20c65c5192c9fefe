using System.Net.Sockets;
using System.Text.RegularExpressions;
using Google.Rpc;
using Grpc.Core;
using Microkernel.Cli.Connection;
using Microkernel.Model;

namespace Microkernel.Cli.Failures;

/// <summary>Turns failed calls into messages that say what to do next.</summary>
internal static partial class RpcFailures
{
    /// <summary>What to do when the caller's credentials are refused.</summary>
    private const string UseAnotherRole =
        "Run as root on a node of the cluster, or ask somebody who has the required role.";

    /// <summary>
    /// Returns what a failed call means: a <see cref="PassedOverException"/> where another server may be asked, else a
    /// <see cref="CommandFailure"/>.
    /// </summary>
    /// <param name="e">The failed call.</param>
    /// <param name="server">The server that was called.</param>
    /// <param name="took">How long an answer was waited for.</param>
    /// <param name="isRead">Whether the call changes nothing.</param>
    public static Exception Translate(RpcException e, ServerAddress server, TimeSpan took, bool isRead)
    {
        if (ConnectException.Of(e) is { } unreached)
        {
            var isForbidden = server.EndPoint is UnixDomainSocketEndPoint
                && unreached.InnerException is SocketException { SocketErrorCode: SocketError.AccessDenied };
            return new PassedOverException(
                server, isForbidden ? PassedOver.Forbidden : PassedOver.Unreachable, unreached.Reason);
        }

        // A server that ends cancels its calls.
        var isBroken = e.StatusCode == StatusCode.Cancelled
            || e is { StatusCode: StatusCode.Unavailable or StatusCode.Internal, Status.DebugException: not null };
        var isSilent = isBroken && took >= ServerChannel.PingTimeout;
        return (e.StatusCode, isRead) switch
        {
            (_, true) when isSilent => new PassedOverException(server, PassedOver.Silent, "no answer"),
            (_, true) when isBroken => new PassedOverException(server, PassedOver.Unreachable, "the connection broke"),
            _ when isSilent || e.StatusCode == StatusCode.DeadlineExceeded =>
                Silence([server], TimeSpan.FromSeconds(Math.Ceiling(took.TotalSeconds)), mayBeDone: !isRead),
            _ when isBroken => Broken(server, isRead),
            (StatusCode.Unavailable, _) => new PassedOverException(server, PassedOver.NoLeader, e.Status.Detail),
            _ => new CommandFailure(ExitCode(e.StatusCode), Sentence(e), Next(e.StatusCode), Violations(e))
            {
                Refusal = e.StatusCode,
                Code = e.GetRpcStatus()?.GetDetail<V1.CallFailure>()?.Code ?? V1.CallFailureCode.Unspecified,
            },
        };
    }

    /// <summary>Returns the failure for a connection that ended in the middle of a call.</summary>
    public static CommandFailure Broken(ServerAddress server, bool isRead) => new(
        ExitCodes.Unreachable,
        $"The connection to {server.Text} broke" + (isRead ? "." : ": whether it was done is not known."),
        isRead
            ? "Try again; the server may have been restarted."
            : "Check 'mkctl status' and 'mkctl events --limit 20', then repeat the command if needed.");

    /// <summary>Returns the failure for servers that are there and did not answer in time.</summary>
    public static CommandFailure Silence(IReadOnlyList<ServerAddress> servers, TimeSpan timeout, bool mayBeDone)
    {
        var message =
            $"{string.Join(", ", servers.Select(server => server.Text))} did not answer within {DurationText.Format(timeout)}";
        return mayBeDone
            ? new CommandFailure(
                ExitCodes.Timeout, message + ": whether it was done is not known.",
                "Check 'mkctl status'; repeat the command if needed, with a longer --timeout.")
            : new CommandFailure(
                ExitCodes.Timeout, message + ".",
                "It may be busy: wait longer with --timeout, or ask another node with --server HOST:PORT. The log of "
                + "microkerneld there may say what is wrong.");
    }

    /// <summary>Returns the failure for servers none of which took the call.</summary>
    /// <param name="refusals">Why each did not.</param>
    /// <param name="root">The root directory of this host.</param>
    public static CommandFailure Unreachable(IReadOnlyList<PassedOverException> refusals, string root = "/")
    {
        string[] reasons = [.. refusals.Select(refusal => refusal.Message)];
        if (reasons.Length > 0 && Array.TrueForAll(reasons, ForwardedInVain().IsMatch))
        {
            return new CommandFailure(
                ExitCodes.Unreachable, "The node that has to do this does not answer.",
                "'mkctl status' shows whether it is online.", reasons);
        }

        if (refusals.Any(refusal => refusal.Why == PassedOver.NoLeader))
        {
            return new CommandFailure(
                ExitCodes.Unreachable, "The cluster takes no changes now: no server has a quorum and a leader.",
                "'mkctl status' shows which nodes are missing: start them or repair their network, and try again.",
                reasons);
        }

        if (refusals is [{ Why: PassedOver.Forbidden }])
        {
            return new CommandFailure(
                ExitCodes.Unreachable, "You may not use the core's socket.",
                "Run mkctl with sudo, or use a certificate with --context.", reasons);
        }

        var isLocal = refusals.All(r => r.Server == ServerAddress.Default);
        if (isLocal && NoCluster.IsOn(root))
        {
            return NoCluster.Failure;
        }

        return new CommandFailure(
            ExitCodes.Unreachable,
            refusals.Count == 1 ? "The server cannot be reached." : "None of the servers can be reached.",
            isLocal
                ? "Start microkerneld on this host, or name another server with --server HOST:PORT or MKCTL_CONTEXT."
                : "Check that microkerneld runs there and that the addresses (--server, --context, MKCTL_CONTEXT) are "
                    + "right.",
            reasons);
    }

    private static int ExitCode(StatusCode code) => code switch
    {
        StatusCode.InvalidArgument or StatusCode.FailedPrecondition or StatusCode.OutOfRange
            or StatusCode.PermissionDenied or StatusCode.Unauthenticated => ExitCodes.Refused,
        StatusCode.NotFound => ExitCodes.NotFound,
        StatusCode.Aborted or StatusCode.AlreadyExists => ExitCodes.Conflict,
        StatusCode.Unavailable => ExitCodes.Unreachable,
        _ => ExitCodes.Failed,
    };

    private static string? Next(StatusCode code) => code switch
    {
        StatusCode.InvalidArgument => "Fix the problem above and try again; nothing was changed.",
        StatusCode.FailedPrecondition => "Nothing was changed; 'mkctl status' shows the current state.",
        StatusCode.NotFound => "'mkctl get all -o name' lists all objects.",
        StatusCode.Aborted or StatusCode.AlreadyExists => "Read it again ('mkctl get'), merge your change and repeat.",
        StatusCode.PermissionDenied or StatusCode.Unauthenticated => UseAnotherRole,
        StatusCode.Unimplemented => "The server is older than this mkctl: compare with 'mkctl version'.",
        StatusCode.ResourceExhausted => "Ask for less at a time, or try again later.",
        _ => "The log of microkerneld on that node says more: journalctl -u microkerneld.",
    };

    private static string Sentence(RpcException e) =>
        e.Status.Detail.Length > 0 ? e.Status.Detail : $"The server answered {e.StatusCode} without a reason.";

    private static IReadOnlyList<string> Violations(RpcException e) =>
        e.GetRpcStatus()?.GetDetail<BadRequest>() is { } bad
            ? [.. bad.FieldViolations.Select(v => $"{v.Field}: {v.Description}")]
            : [];

    [GeneratedRegex(@": the core of \S+ does not answer")]
    private static partial Regex ForwardedInVain();
}
