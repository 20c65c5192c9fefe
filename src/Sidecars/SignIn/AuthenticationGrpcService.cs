using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.SignIn.OpenId;
using Microkernel.SignIn.Passwords;
using Microsoft.Extensions.Logging;

namespace Microkernel.SignIn;

/// <summary>
/// Tells the core who somebody is, within the limit on attempts; each attempt that is made is logged.
/// </summary>
internal sealed partial class AuthenticationGrpcService(
    PasswordProcess? passwords, OpenIdClient? provider, TimeSpan sessionLifetime, TimeProvider time, ILogger logger)
    : AuthenticationService.AuthenticationServiceBase, IDisposable
{
    // Counted apart: passwords are the way in while the provider fails.
    private readonly AttemptLimit _passwordAttempts = new(time), _providerAttempts = new(time);

    /// <summary>Whether the end of this process would forgive failed attempts.</summary>
    public bool CountsAttempts => _passwordAttempts.IsCounting || _providerAttempts.IsCounting;

    private OpenIdClient Provider => provider ?? throw DriverErrors.Precondition(
        "this node has no OpenID provider configured");

    public override Task<GetMethodsResponse> GetMethods(GetMethodsRequest request, ServerCallContext context) =>
        Task.FromResult(
            new GetMethodsResponse { Password = passwords is not null, OpenIdProvider = provider?.Label ?? "" });

    public override async Task<CheckPasswordResponse> CheckPassword(
        CheckPasswordRequest request, ServerCallContext context)
    {
        if (passwords is null)
        {
            throw DriverErrors.Precondition("this node does not accept passwords");
        }

        // The value is not repeated: people type their password into the wrong field.
        if (!Person.IsName(request.Name))
        {
            throw new RpcException(
                new Status(StatusCode.InvalidArgument, "name: expected 1 to 128 characters that can be printed"));
        }

        return new CheckPasswordResponse
        {
            Account = await AttemptAsync(
                _passwordAttempts, request.Name, request.Origin,
                () => passwords.CheckAsync(request.Name, request.Password, request.Origin)),
        };
    }

    public override async Task<ReviewAccountResponse> ReviewAccount(
        ReviewAccountRequest request, ServerCallContext context)
    {
        try
        {
            return new() { Role = passwords is null ? "" : await passwords.ReviewAsync(request.Name, request.Stamp) };
        }
        catch (RefusalException refusal)
        {
            throw new RpcException(new Status(refusal.Code, refusal.Reason));
        }
    }

    public override async Task<BeginOpenIdResponse> BeginOpenId(BeginOpenIdRequest request, ServerCallContext context)
    {
        if (!OpenIdProvider.IsSecure(request.RedirectUri))
        {
            throw DriverErrors.Invalid("redirect_uri", request.RedirectUri, "an https URL");
        }

        try
        {
            return await Provider.BeginAsync(request.RedirectUri);
        }
        catch (RefusalException refusal)
        {
            LogNotBegun(logger, refusal.Reason);
            throw new RpcException(new Status(refusal.Code, refusal.Message));
        }
    }

    public override async Task<FinishOpenIdResponse> FinishOpenId(
        FinishOpenIdRequest request, ServerCallContext context)
    {
        var client = Provider;
        return new FinishOpenIdResponse
        {
            Account = await AttemptAsync(
                _providerAttempts, "", request.Origin,
                () => client.FinishAsync(request.Code, request.Verifier, request.RedirectUri)),
        };
    }

    public void Dispose()
    {
        passwords?.Dispose();
        provider?.Dispose();
    }

    private async Task<Account> AttemptAsync(
        AttemptLimit attempts, string name, string origin, Func<Task<Person>> check)
    {
        if (attempts.TryBegin(name, origin) is { } wait)
        {
            throw DriverErrors.Exhausted(
                $"too many failed attempts: try again in {Math.Ceiling(wait.TotalMinutes)} min");
        }

        try
        {
            var person = await check();
            attempts.Succeeded(name, origin);
            LogAccepted(logger, origin, person.Name, person.Role);
            return new Account
            {
                Name = person.Name,
                Role = person.Role,
                Subject = person.Subject,
                Stamp = person.Stamp,
                SessionLifetime = sessionLifetime.ToDuration(),
            };
        }
        catch (RefusalException refusal)
        {
            // A password always counts: one module of PAM may have judged it before another one failed.
            if (refusal.Code == StatusCode.Unavailable && attempts == _providerAttempts)
            {
                attempts.Succeeded(name, origin);
            }

            LogRefused(logger, origin, refusal.Reason);
            throw new RpcException(new Status(refusal.Code, refusal.Message));
        }
    }

    [LoggerMessage(
        1, LogLevel.Information, "Accepted a sign-in from {Origin}: {Name} is {Role}", EventName = "SignInAccepted")]
    private static partial void LogAccepted(ILogger logger, string origin, string name, string role);

    [LoggerMessage(2, LogLevel.Warning, "Refused a sign-in from {Origin}: {Reason}", EventName = "SignInRefused")]
    private static partial void LogRefused(ILogger logger, string origin, string reason);

    [LoggerMessage(
        3, LogLevel.Warning, "A sign-in by OpenID Connect could not begin: {Reason}", EventName = "OpenIdNotBegun")]
    private static partial void LogNotBegun(ILogger logger, string reason);
}
