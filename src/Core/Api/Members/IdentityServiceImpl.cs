using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Security;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Members;

/// <summary>
/// Serves certificates, tokens, members and keys; calls that only the leader can answer are forwarded to it.
/// </summary>
internal sealed class IdentityServiceImpl(
    TokenIssuer tokens, Sessions sessions, CertificateIssuer certificates, CertificateAuthorityStore authority,
    JoinHandler joinHandler, RejoinHandler rejoinHandler, AuditTrail audit, NodeRemoval removal,
    RemovalRequests removals, DataKeyRotation rotation, IQuorum quorum, INodeClients nodes, NodeIdentity self)
    : IdentityService.IdentityServiceBase
{
    public override Task<GetAuthoritiesResponse> GetAuthorities(
        GetAuthoritiesRequest request, ServerCallContext context) =>
        Task.FromResult(new GetAuthoritiesResponse
        {
            Cluster = self.Cluster,
            Certificates = PemFiles.Text(authority.Authorities),
        });

    public override Task<GetCallerResponse> GetCaller(GetCallerRequest request, ServerCallContext context)
    {
        var caller = Caller.Of(context);
        return Task.FromResult(new GetCallerResponse
        {
            Name = caller.Name,
            // Where there is no TLS, everybody is an administrator and more.
            Role = ((caller.Role & Role.Admin) != 0 ? Role.Admin : caller.Role).Text(),
            Methods =
            {
                AuthorizationPolicy.Methods.Where(method => AuthorizationPolicy.Find(method)!.Allows(caller.Role))
                    .Select(method => method[1..]).Order(StringComparer.Ordinal),
            },
        });
    }

    public override Task<JoinResponse> Join(JoinRequest request, ServerCallContext context) => OnLeaderAsync(
        () => joinHandler.JoinAsync(request, context.CancellationToken),
        (leader, options) => leader.JoinAsync(request, options), context);

    public override async Task<RejoinResponse> Rejoin(RejoinRequest request, ServerCallContext context)
    {
        var answer = await rejoinHandler.AnswerAsync(request, Caller.Of(context), context.CancellationToken);
        if (answer.Joined is not null)
        {
            await audit.WriteAsync(
                audit.Begin(context, "Node/" + answer.Node, request.Token.Length > 0 ? $"token {request.Token}" : ""));
        }

        return answer;
    }

    public override Task<LeaveResponse> Leave(LeaveRequest request, ServerCallContext context) => OnLeaderAsync(
        async () =>
        {
            await removals.RemoveIdleAsync(request.Node, context.CancellationToken);
            return new LeaveResponse();
        },
        (leader, options) => leader.LeaveAsync(request, options), context);

    public override Task<ReplaceNodeResponse> ReplaceNode(ReplaceNodeRequest request, ServerCallContext context) =>
        OnLeaderAsync(
            () => removal.ReplaceAsync(request, context.CancellationToken),
            (leader, options) => leader.ReplaceNodeAsync(request, options), context);

    public override async Task<RemoveNodeResponse> RemoveNode(RemoveNodeRequest request, ServerCallContext context)
    {
        var asked = quorum.Leader;
        try
        {
            return await OnLeaderAsync(
                () => removals.RemoveAsync(request, context.CancellationToken),
                (leader, options) => leader.RemoveNodeAsync(request, options), context);
        }
        catch (RpcException) when (request.Node == self.Node && asked.Length > 0 && asked != self.Node)
        {
            // The write that completes a removal revokes this node's certificate, which can cut off the answer.
            if (await IsRevokedAtAsync(asked, context.CancellationToken))
            {
                return new RemoveNodeResponse();
            }

            throw;
        }
    }

    private async Task<bool> IsRevokedAtAsync(string node, CancellationToken ct)
    {
        try
        {
            await new IdentityService.IdentityServiceClient(nodes.To(node)).GetCallerAsync(new(), null, null, ct);
            return false;
        }
        catch (RpcException e)
        {
            return e.StatusCode == StatusCode.Unauthenticated;
        }
    }

    public override Task<RotateDataKeyResponse> RotateDataKey(
        RotateDataKeyRequest request, ServerCallContext context) =>
        OnLeaderAsync(
            () => rotation.RotateAsync(context.CancellationToken),
            (leader, options) => leader.RotateDataKeyAsync(request, options), context);

    public override Task<CreateTokenResponse> CreateToken(CreateTokenRequest request, ServerCallContext context) =>
        tokens.CreateAsync(request, Caller.Of(context).Name, context.CancellationToken);

    public override Task<ListTokensResponse> ListTokens(ListTokensRequest request, ServerCallContext context) =>
        Task.FromResult(tokens.List());

    public override async Task<DeleteTokenResponse> DeleteToken(DeleteTokenRequest request, ServerCallContext context)
    {
        await tokens.DeleteAsync(request.Id, context.CancellationToken);
        return new DeleteTokenResponse();
    }

    public override async Task<SignOutResponse> SignOut(SignOutRequest request, ServerCallContext context)
    {
        await sessions.EndAsync(Caller.Of(context).Token, context.CancellationToken);
        return new SignOutResponse();
    }

    public override Task<IssueCertificateResponse> IssueCertificate(
        IssueCertificateRequest request, ServerCallContext context) =>
        certificates.IssueAsync(request, context.CancellationToken);

    public override Task<RenewCertificateResponse> RenewCertificate(
        RenewCertificateRequest request, ServerCallContext context) =>
        certificates.RenewAsync(request, Caller.Of(context), context.CancellationToken);

    public override Task<ListCertificatesResponse> ListCertificates(
        ListCertificatesRequest request, ServerCallContext context) => Task.FromResult(certificates.List());

    public override Task<RevokeCertificateResponse> RevokeCertificate(
        RevokeCertificateRequest request, ServerCallContext context) =>
        certificates.RevokeAsync(request, context.CancellationToken);

    public override Task<RotateAuthorityResponse> RotateAuthority(
        RotateAuthorityRequest request, ServerCallContext context) =>
        certificates.RotateAsync(request.Finish, Caller.Of(context), context.CancellationToken);

    /// <summary>Forwards at most once, so that two nodes that each take the other for the leader cannot loop.</summary>
    private async Task<T> OnLeaderAsync<T>(
        Func<Task<T>> here, Func<IdentityService.IdentityServiceClient, CallOptions, AsyncUnaryCall<T>> there,
        ServerCallContext context)
    {
        const string Mark = "microkernel-forwarded";
        if (quorum.IsLeader && quorum.HasQuorum)
        {
            return await here();
        }

        if (quorum.Leader.Length == 0 || quorum.Leader == self.Node || context.RequestHeaders.Get(Mark) is not null)
        {
            throw CallErrors.Unavailable("no leader now: try again");
        }

        var options = new CallOptions([new Metadata.Entry(Mark, "1")], context.Deadline, context.CancellationToken);
        try
        {
            using var call = there(new IdentityService.IdentityServiceClient(nodes.To(quorum.Leader)), options);
            return await call;
        }
        catch (RpcException e)
        {
            // The caller sees the leader's answer, without the way there.
            throw new RpcException(new Status(e.StatusCode, e.Status.Detail), [.. e.Trailers.Where(IsDetails)]);
        }

        static bool IsDetails(Metadata.Entry trailer) => trailer.Key == MetadataExtensions.StatusDetailsTrailerName;
    }
}
