using Google.Protobuf;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Microkernel.Api.Audit;
using Microkernel.Model;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Security;

/// <summary>Records every call that changes something, also those that fail.</summary>
internal sealed class AuditInterceptor(AuditTrail trail) : Interceptor
{
    private const string Written = "audit-written";

    /// <summary>Says that a call's record is written with its changes, in their transaction.</summary>
    public static void MarkWritten(ServerCallContext context) => context.UserState[Written] = true;

    public override async Task<TResponse> UnaryServerHandler<TRequest, TResponse>(
        TRequest request, ServerCallContext context, UnaryServerMethod<TRequest, TResponse> continuation)
    {
        if (AuthorizationPolicy.Find(context.Method) is not { Changes: true } || IsForwarded(request, context))
        {
            return await continuation(request, context);
        }

        var outcome = StatusCode.OK;
        try
        {
            return await continuation(request, context);
        }
        catch (Exception e)
        {
            outcome = (e as RpcException)?.StatusCode ?? StatusCode.Unknown;
            throw;
        }
        finally
        {
            if (!(context.UserState.ContainsKey(Written) && outcome == StatusCode.OK) && !IsDryRun(request))
            {
                var (target, detail) = Describe((IMessage)request);
                var record = trail.Begin(context, target, detail);
                record.Outcome = outcome.ToString();
                await trail.WriteAsync(record);
            }
        }
    }

    /// <summary>The core that a person has called records these, under that person's name.</summary>
    private static bool IsForwarded(object request, ServerCallContext context) =>
        request is InstructResourceRequest or SwapDriverRequest or UpgradeCoreRequest or OpenScreenRequest
            or PowerOffGuestRequest or ResetGuestRequest or StartGuestBackupRequest
        && Caller.Of(context).Role == Role.Node;

    private static bool IsDryRun(object request) =>
        request is ApplyRequest { DryRun: true } or DeleteRequest { DryRun: true }
            or RenameRequest { DryRun: true } or ReplaceNodeRequest { DryRun: true };

    /// <summary>What a request is about, without secrets and without large keys.</summary>
    private static (string Target, string Detail) Describe(IMessage request) => request switch
    {
        ApplyRequest apply => (Names(apply.Objects.Select(item => item.Reference()).Concat(apply.Prune)), ""),
        DeleteRequest delete => (Names(delete.Objects), ""),
        RenameRequest rename => ("Resource/" + rename.Name, "to " + rename.NewName),
        MoveRequest move => ("Resource/" + move.Resource, move.Node.Length > 0 ? "to " + move.Node : "away"),
        RestartRequest restart => (Resources(restart.Resources), ""),
        ReloadRequest reload => ("Resource/" + reload.Resource, reload.Restart ? "restart alone" : ""),
        SetSilenceRequest silence => ($"{silence.Code} {silence.Object}".Trim(), silence.Reason),
        EndSilenceRequest silence => ($"{silence.Code} {silence.Object}".Trim(), ""),
        CancelRequest cancel => (cancel.Name, ""),
        SetStandbyRequest standby => ("Node/" + standby.Node, standby.Standby ? "standby" : "unstandby"),
        SetLeaveRequest leave => ("Node/" + leave.Node, leave.Leave ? "leave" : "rejoin"),
        FenceRequest fence => ("Node/" + fence.Node, fence.Reason),
        ConfirmFencedRequest confirm => ("Node/" + confirm.Node, ""),
        PowerOnRequest power => ("Node/" + power.Node, ""),
        CleanupRequest cleanup => (Resources(cleanup.OtherResources.Prepend(cleanup.Resource)), cleanup.Node),
        RefreshRequest refresh => (refresh.Resource.Length > 0 ? "Resource/" + refresh.Resource : "", refresh.Node),
        InstructResourceRequest instruct => (
            $"Resource/{instruct.Resource}",
            $"{instruct.Command} on {string.Join(", ", instruct.NextNodes.Prepend(instruct.Node))}"),
        OpenScreenRequest screen => ($"Resource/{screen.Guest}", screen.Node),
        PowerOffGuestRequest off => ($"Resource/{off.Guest}", off.Node),
        ResetGuestRequest reset => ($"Resource/{reset.Guest}", reset.Node),
        StartGuestBackupRequest backup => ($"Resource/{backup.Guest}", backup.Directory),
        SwapDriverRequest swap => ("Node/" + swap.Node, $"{swap.Driver} {swap.Target}".TrimEnd()),
        UpgradeCoreRequest upgrade => ("Node/" + upgrade.Node, upgrade.Program),
        // Its arguments may hold secrets.
        StartHostCommandRequest command => ("Node/" + command.Node, command.Command.FirstOrDefault() ?? ""),
        StartJobRequest start => ("Job", start.Spec?.Title() ?? ""),
        CancelJobRequest cancel => ($"Job/{cancel.Id}", ""),
        JoinRequest join => ("Node/" + join.Node, $"token {join.Token}, {string.Join(", ", join.Addresses)}"),
        LeaveRequest leave => ("Node/" + leave.Node, ""),
        ReplaceNodeRequest replace =>
            ("Node/" + replace.Node, replace.NewName.Length > 0 ? "as " + replace.NewName : ""),
        RemoveNodeRequest remove => ("Node/" + remove.Node, remove.WithReferences ? "with references" : ""),
        CreateTokenRequest token => ($"{token.Role}/{token.Name}", ""),
        DeleteTokenRequest token => ("token/" + token.Id, ""),
        IssueCertificateRequest issue => ($"{issue.Role}/{issue.Name}", ""),
        RevokeCertificateRequest revoke => ("certificate/" + revoke.Certificate, revoke.Reason),
        RotateAuthorityRequest rotate => ("authority", rotate.Finish ? "finish" : "begin"),
        _ => ("", ""),
    };

    private static string Resources(IEnumerable<string> names) =>
        Names(names.Select(name => new ObjectReference { Kind = "Resource", Name = name }));

    private static string Names(IEnumerable<ObjectReference> objects)
    {
        const int Shown = 20;
        var names = objects.Select(item => $"{item.Kind}/{item.Name}").ToList();
        return string.Join(", ", names.Take(Shown)) + (names.Count > Shown ? $" and {names.Count - Shown} more" : "");
    }
}
