using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Security.Identities;
using Microkernel.Security.Tokens;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Security;

/// <summary>Asks this node's sign-in sidecar who somebody is, and opens their session.</summary>
internal sealed class SignInServiceImpl(
    DriverRegistry drivers, Sessions sessions, AuditTrail trail, NodeIdentity self, TimeProvider time)
    : SignInService.SignInServiceBase
{
    /// <summary>Strangers send these requests.</summary>
    public const int RequestBytesMax = 16 << 10;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromMinutes(1);

    private AuthenticationService.AuthenticationServiceClient Sidecar =>
        drivers.Active(Capability.Authentication)?.Authentication
            ?? throw CallErrors.Precondition($"microkernel-signin does not run on {self.Node}");

    public override async Task<GetSignInMethodsResponse> GetSignInMethods(
        GetSignInMethodsRequest request, ServerCallContext context)
    {
        if (drivers.Active(Capability.Authentication) is null)
        {
            return new GetSignInMethodsResponse();
        }

        var methods = await AnswerAsync(Sidecar.GetMethodsAsync(new GetMethodsRequest(), Options(context)));
        return new GetSignInMethodsResponse { Password = methods.Password, OpenIdProvider = methods.OpenIdProvider };
    }

    public override async Task<BeginOpenIdSignInResponse> BeginOpenIdSignIn(
        BeginOpenIdSignInRequest request, ServerCallContext context)
    {
        var begun = await AnswerAsync(
            Sidecar.BeginOpenIdAsync(new BeginOpenIdRequest { RedirectUri = request.RedirectUri }, Options(context)));
        return new BeginOpenIdSignInResponse { Url = begun.Url, State = begun.State, Verifier = begun.Verifier };
    }

    public override async Task<SignInResponse> SignIn(SignInRequest request, ServerCallContext context)
    {
        var (method, account) = await AuthenticateAsync(request, context);
        var lifetime = account?.SessionLifetime?.ToTimeSpan() ?? TimeSpan.Zero;
        if (account is not { Name.Length: > 0 }
            || RoleNames.Parse(account.Role) is not (Role.Viewer or Role.Operator or Role.Admin) ||
            lifetime <= TimeSpan.Zero || lifetime > TokenIssuer.LifetimeMax)
        {
            throw new RpcException(new Status(
                StatusCode.Internal, $"the sign-in sidecar of {self.Node} gave no valid name, role and lifetime"));
        }

        // Its holder has found the cluster already, and needs neither authorities nor addresses.
        var token = TokenText.Create(self.Cluster, ["-"], []);
        var session = new TokenRecord
        {
            Hash = ByteString.CopyFrom(TokenText.Hash(token.Secret)),
            Role = account.Role,
            Name = account.Name,
            NotAfter = (time.GetUtcNow() + lifetime).ToTimestamp(),
            CreatedBy = $"{method}@{self.Node}",
            IsSession = true,
            AccountStamp = account.Stamp,
        };
        await sessions.OpenAsync(token.Id, session, context.CancellationToken);
        var record = trail.Begin(context, $"token/{token.Id}", $"{method} {account.Subject}".TrimEnd());
        record.Who = account.Name;
        record.Role = account.Role;
        record.Serial = "";
        await trail.WriteAsync(record);
        return new SignInResponse { Token = token.ToString(), NotAfter = session.NotAfter };
    }

    private async Task<(string Method, Account? Account)> AuthenticateAsync(
        SignInRequest request, ServerCallContext context)
    {
        var origin = Caller.Of(context).Origin;
        if (request.Password is { } typed)
        {
            var check = new CheckPasswordRequest { Name = typed.Name, Password = typed.Password, Origin = origin };
            return ("password", (await AnswerAsync(Sidecar.CheckPasswordAsync(check, Options(context)))).Account);
        }
        var answer = request.OpenId ?? throw CallErrors.Invalid("credentials", "", "password or open_id");
        var finish = new FinishOpenIdRequest
        {
            Code = answer.Code,
            Verifier = answer.Verifier,
            RedirectUri = answer.RedirectUri,
            Origin = origin,
        };
        return ("openid", (await AnswerAsync(Sidecar.FinishOpenIdAsync(finish, Options(context)))).Account);
    }

    private CallOptions Options(ServerCallContext context) =>
        new(deadline: time.DeadlineAfter(CallTimeout), cancellationToken: context.CancellationToken);

    /// <summary>Passes on what the sidecar says, and nothing of why it could not be reached.</summary>
    private async Task<T> AnswerAsync<T>(AsyncUnaryCall<T> call)
    {
        try
        {
            using (call)
            {
                return await call;
            }
        }
        catch (RpcException e)
        {
            throw new RpcException(e.Status.DebugException is null
                ? new Status(e.StatusCode, e.Status.Detail)
                : new Status(StatusCode.Unavailable, $"microkernel-signin on {self.Node} does not answer"));
        }
    }
}
