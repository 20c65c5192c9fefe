using System.Net;
using Etcdserverpb;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.Security.Tokens;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Security;

/// <summary>Issues and redeems tokens. The store has only the hash of each secret.</summary>
internal sealed class TokenIssuer(
    ClusterTracker tracker, StateWriter writer, CertificateAuthorityStore authority, MemberDirectory members,
    NodeIdentity self, CoreOptions options, TimeProvider time)
{
    /// <summary>A join token is pasted by hand, and used soon.</summary>
    private const int JoinAddressesMax = 10;

    /// <summary>No caller has this role: such a token is good only for rejoining.</summary>
    private const string Boot = "boot";

    public static readonly TimeSpan LifetimeMax = TimeSpan.FromDays(30);

    private static readonly TimeSpan DefaultLifetime = TimeSpan.FromHours(1);

    /// <summary>More than this at a time nobody can oversee.</summary>
    // Limit: Valid tokens.
    private const int TokensMax = 1000;

    public async Task<CreateTokenResponse> CreateAsync(
        CreateTokenRequest request, string createdBy, CancellationToken ct)
    {
        var role = RoleNames.Parse(request.Role);
        var isBoot = request.Role == Boot;
        if (role is Role.None or Role.Driver && !isBoot)
        {
            throw CallErrors.Invalid(
                "role", request.Role, "node, boot, viewer, resource-restarter, resource-operator, operator or admin");
        }

        ResourceScope.CheckSelector(role, request.Selector);
        if (request.Name.Length > 0 && !CertificateSubject.IsName(request.Name))
        {
            throw CallErrors.Invalid("name", request.Name, "letters, digits, dots, dashes, at most 63");
        }

        var lifetime = request.Lifetime?.ToTimeSpan() ?? (isBoot ? CertificateAuthority.Lifetime : DefaultLifetime);
        if (lifetime <= TimeSpan.Zero || lifetime > (isBoot ? CertificateAuthority.Lifetime : LifetimeMax))
        {
            throw CallErrors.Invalid(
                "lifetime", DurationText.Format(lifetime),
                $"more than 0s and at most {(isBoot ? "87600h (10 years)" : "720h (30 days)")}");
        }

        // The first token is asked for as soon as the cluster is founded.
        await authority.InitializeAsync(ct);
        var authorities = authority.Authorities;
        if (authorities.Count == 0)
        {
            throw CallErrors.Precondition("this cluster has no authority of its own: a token could not vouch for it");
        }

        if (tracker.Current.Tokens.Values.Count(other => !other.IsSession) >= TokensMax)
        {
            throw CallErrors.Precondition($"{TokensMax} tokens are valid at this time: delete some");
        }

        var addresses = members.All.OrderBy(member => member.Name != self.Node).SelectMany(member => member.Addresses);
        var token = TokenText.Create(
            self.Cluster, [.. authorities.Select(CertificateAuthority.FingerprintOf)],
            [.. isBoot ? addresses.Union(DeclaredAddresses()) : addresses.Take(JoinAddressesMax)]);
        var record = new TokenRecord
        {
            Hash = ByteString.CopyFrom(TokenText.Hash(token.Secret)),
            Role = request.Role,
            Name = request.Name.Length > 0 ? request.Name : $"token-{token.Id}",
            NotAfter = (time.GetUtcNow() + lifetime).ToTimestamp(),
            CreatedBy = createdBy,
            Selector = request.Selector,
        };
        var revision = await writer.PutAsync(ApiTables.Tokens, token.Id, record, ct);
        await tracker.WaitForAsync(revision, ct);
        return new CreateTokenResponse { Token = token.ToString(), NotAfter = record.NotAfter };
    }

    public ListTokensResponse List()
    {
        var now = time.GetUtcNow().ToTimestamp();
        return new ListTokensResponse
        {
            Tokens =
            {
                tracker.Current.Tokens.Where(pair => pair.Value.NotAfter > now).OrderBy(pair => pair.Value.NotAfter)
                    .Select(pair => new TokenInfo
                    {
                        Id = pair.Key,
                        Role = pair.Value.Role,
                        Name = pair.Value.Name,
                        NotAfter = pair.Value.NotAfter,
                        CreatedBy = pair.Value.CreatedBy,
                        Selector = pair.Value.Selector,
                    }),
            },
        };
    }

    public async Task DeleteAsync(string id, CancellationToken ct)
    {
        if (!tracker.Current.Tokens.ContainsKey(id))
        {
            var named = tracker.Current.Tokens.Where(one => one.Value.Name == id).Select(one => one.Key).ToList();
            throw CallErrors.NotFound(named.Count == 0
                ? $"no token has the ID {id}"
                : $"{id} is a token's name; delete it by its ID: {string.Join(", ", named)}");
        }

        await writer.CommitAndWaitAsync(new Transaction().Delete(ApiTables.Tokens, id), ct);
    }

    /// <summary>Checks a token that a host joins with.</summary>
    /// <exception cref="RpcException">It is not good: never says why, which would tell who guesses.</exception>
    public TokenRecord CheckJoin(string id, string secret) =>
        Check(id, secret, Role.Node.Text(), "it is unknown, used, expired, or not a join token");

    /// <summary>Checks a token that declared hosts boot with.</summary>
    /// <exception cref="RpcException">It is not good.</exception>
    public void CheckBoot(string id, string secret) =>
        Check(id, secret, Boot, "it is unknown, expired, or not a boot token");

    /// <summary>A boot token is made early and used for years: it also names the hosts that have yet to join.</summary>
    private IEnumerable<string> DeclaredAddresses() => tracker.Current.OfKind(Object.SpecOneofCase.Node)
        .SelectMany(node => node.Node.Addresses.Take(2))
        .Select(address => new IPEndPoint(IPAddress.Parse(address), options.Listen.Port).ToString());

    private TokenRecord Check(string id, string secret, string role, string otherwise) =>
        tracker.Current.Tokens.TryGetValue(id, out var record) && TokenText.Matches(secret, record.Hash.Span) &&
        record.Role == role && record.NotAfter.ToDateTimeOffset() > time.GetUtcNow()
            ? record
            : throw CallErrors.Denied($"the token is not valid: {otherwise}");

    /// <summary>Holds as long as a token was not used: for the transaction that uses it.</summary>
    public static Compare Unused(string id) => new()
    {
        Key = ByteString.CopyFromUtf8(ApiTables.Tokens.KeyOf(id)),
        Target = Compare.Types.CompareTarget.Version,
        Result = Compare.Types.CompareResult.Greater,
        Version = 0,
    };
}
