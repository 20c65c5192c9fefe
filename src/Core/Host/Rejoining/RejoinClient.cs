using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Kernel.Threading;
using Microkernel.Security.Certificates;
using Microkernel.Security.Tls;
using Microkernel.Security.Tokens;
using Microkernel.V1;

namespace Microkernel.Core.Rejoining;

/// <summary>Finds the leader from a host that is no member, and asks it to rejoin.</summary>
internal sealed class RejoinClient(CoreOptions options, TimeProvider time)
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(5), CallTimeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Asks with the node's certificate if the host has one, and then with the boot token. Returns the leader's
    /// answer, or else one whose obstacle says why there is none.
    /// </summary>
    public async Task<RejoinResponse> AskAsync(RejoinRequest request, CancellationToken ct)
    {
        var failure = $"this host has neither {options.TlsFiles.Certificate} nor a boot token";
        using var metrics = new TlsMetrics();
        var addresses = options.InitialCluster.Where(member => member.Name != options.Node)
            .Concat(KnownMembers.Others(options)).SelectMany(member => member.Addresses).ToList();
        try
        {
            if (options.Insecure || File.Exists(options.TlsFiles.Certificate))
            {
                var tls = options.Insecure
                    ? null
                    : new TlsOptionsFactory(TlsIdentity.Load(options.TlsFiles), options.Cluster, metrics);
                (var answer, failure) = await AskEachAsync(addresses, request, _ => Task.FromResult(tls), ct);
                if (answer is not null)
                {
                    return answer;
                }
            }

            if (options.BootTokenFile.Length > 0)
            {
                var token = TokenText.Parse(await File.ReadAllTextAsync(options.BootTokenFile, ct));
                request = new RejoinRequest(request) { Token = token.Id, Secret = token.Secret };
                (var answer, failure) = await AskEachAsync(
                    [.. addresses, .. token.Addresses], request,
                    async address => new TlsOptionsFactory(
                        await TrustAsync(address, token, ct), options.Cluster, metrics),
                    ct);
                if (answer is not null)
                {
                    return answer;
                }
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            failure = e is FormatException ? $"{options.BootTokenFile}: {e.Message}" : e.Message;
        }

        return new RejoinResponse { Obstacle = failure };
    }

    /// <summary>Tells the other nodes why this core cannot run, as far as they can be reached.</summary>
    public async Task ReportFailureAsync(string failure, CancellationToken ct)
    {
        if (options.InitialCluster.FirstOrDefault(member => member.Name == options.Node) is not { } self)
        {
            return;
        }

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(CallTimeout);
        await AskAsync(new() { Node = self.Name, MemberId = self.Id, Failure = failure }, limit.Token).Ended();
    }

    /// <summary>Without a leader all are asked, so that each can show in its status who waits.</summary>
    private async Task<(RejoinResponse? Answer, string Failure)> AskEachAsync(
        List<string> addresses, RejoinRequest request, Func<string, Task<TlsOptionsFactory?>> secure,
        CancellationToken ct)
    {
        var (left, asked) = (new List<string>(addresses), new HashSet<string>());
        var (waiting, refusal) = ((RejoinResponse?)null, (string?)null);
        for (; left.Count > 0; ct.ThrowIfCancellationRequested())
        {
            var address = left[0];
            left.RemoveAt(0);
            if (!asked.Add(address))
            {
                continue;
            }

            try
            {
                var dialer = new PeerDialer(await secure(address), time);
                using var channel = Open(dialer.Scheme, address, dialer.Configure);
                var answer = await new IdentityService.IdentityServiceClient(channel).RejoinAsync(
                    request, deadline: time.GetUtcNow().UtcDateTime + CallTimeout, cancellationToken: ct);
                if (answer.FromLeader)
                {
                    return (answer, "");
                }

                left.InsertRange(0, answer.LeaderAddresses);
                waiting = answer.Obstacle.Length > 0 ? answer : waiting;
            }
            catch (RpcException e) when (e.Status.DebugException is null && e.StatusCode != StatusCode.DeadlineExceeded)
            {
                refusal ??= $"{address}: {e.Status.Detail}";
            }
            catch (Exception e) when (e is RpcException or CryptographicException or UriFormatException)
            {
                // That host is off, or no node of this cluster.
            }
        }

        return (waiting, refusal ?? $"no leader of cluster {options.Cluster} answers at {string.Join(", ", asked)}");
    }

    /// <summary>Takes those authorities of a server that the token names. Nothing secret is sent for that.</summary>
    private async Task<TlsIdentity> TrustAsync(string address, TokenText token, CancellationToken ct)
    {
#pragma warning disable CA5359 // The answer is checked against the token, so the server need not be trusted.
        using var channel = Open(Uri.UriSchemeHttps, address, handler => handler.SslOptions =
            new SslClientAuthenticationOptions { RemoteCertificateValidationCallback = (_, _, _, _) => true });
#pragma warning restore CA5359
        var answer = await new IdentityService.IdentityServiceClient(channel).GetAuthoritiesAsync(
            new GetAuthoritiesRequest(), deadline: time.GetUtcNow().UtcDateTime + ConnectTimeout,
            cancellationToken: ct);
        var found = new X509Certificate2Collection();
        found.ImportFromPem(answer.Certificates);
        var named = found.Where(one => token.Authorities.Contains(CertificateAuthority.FingerprintOf(one))).ToList();
        return named.Count > 0
            ? TlsIdentity.Trusting(named)
            : throw new RpcException(new Status(
                StatusCode.PermissionDenied,
                "the boot token is of another cluster or an earlier authority: mkctl token create --role boot"));
    }

    private static GrpcChannel Open(string scheme, string address, Action<SocketsHttpHandler> configure)
    {
        var handler = new SocketsHttpHandler { UseProxy = false, ConnectTimeout = ConnectTimeout };
        configure(handler);
        return GrpcChannel.ForAddress(
            $"{scheme}://{address}", new GrpcChannelOptions { HttpHandler = handler, DisposeHttpClient = true });
    }
}
