using System.Security.Cryptography.X509Certificates;
using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Security;

/// <summary>Issues, lists and revokes certificates, and rotates the authority.</summary>
internal sealed class CertificateIssuer(
    ClusterTracker tracker, StateWriter writer, CertificateAuthorityStore authority, MemberDirectory members,
    TimeProvider time)
{
    public async Task<IssueCertificateResponse> IssueAsync(IssueCertificateRequest request, CancellationToken ct)
    {
        var role = RoleNames.Parse(request.Role);
        if (role is Role.None or Role.Node)
        {
            throw CallErrors.Invalid(
                "role", request.Role,
                "viewer, resource-restarter, resource-operator, operator, admin or driver; nodes join by a token");
        }

        ResourceScope.CheckSelector(role, request.Selector);
        if (!CertificateSubject.IsName(request.Name))
        {
            throw CallErrors.Invalid("name", request.Name, "letters, digits, dots, dashes, at most 63");
        }

        var lifetime = request.Lifetime?.ToTimeSpan() ?? ClusterBootstrap.PersonLifetime;
        if (lifetime <= TimeSpan.Zero || lifetime > ClusterBootstrap.PersonLifetime)
        {
            throw CallErrors.Invalid(
                "lifetime", DurationText.Format(lifetime), "more than 0s and at most 8760h (365 days)");
        }

        var certificate = await IssueAsync(
            role, request.Name, request.Selector, ReadRequest(request.CertificateRequest.ToByteArray()), lifetime, ct);
        return new IssueCertificateResponse
        {
            Certificate = certificate,
            Authorities = PemFiles.Text(authority.Authorities),
        };
    }

    public async Task<RenewCertificateResponse> RenewAsync(
        RenewCertificateRequest request, Caller caller, CancellationToken ct)
    {
        if (caller.Serial.Length == 0)
        {
            throw CallErrors.Denied("only the holder of a certificate can renew it");
        }

        var lifetime = caller.Role == Role.Node ? ClusterBootstrap.NodeLifetime : ClusterBootstrap.PersonLifetime;
        var hosts = members.Find(caller.Name)?.Addresses.Select(address => PeerDialer.Split(address).Host) ?? [];
        var certificate = await IssueAsync(
            caller.Role, caller.Name, ResourceScope.SelectorOf(caller, tracker.Current),
            ReadRequest(request.CertificateRequest.ToByteArray()), lifetime, ct, caller.Role == Role.Node ? hosts : []);
        return new RenewCertificateResponse
        {
            Certificate = certificate,
            Authorities = PemFiles.Text(authority.Authorities),
        };
    }

    public ListCertificatesResponse List()
    {
        var snapshot = tracker.Current;
        var now = time.GetUtcNow().ToTimestamp();
        var response = new ListCertificatesResponse();
        response.Certificates.Add(snapshot.Issued.Where(pair => pair.Value.NotAfter > now)
            .OrderBy(pair => pair.Value.Role, StringComparer.Ordinal)
            .ThenBy(pair => pair.Value.Name, StringComparer.Ordinal)
            .ThenBy(pair => pair.Value.NotAfter).Select(pair => new CertificateInfo
            {
                Serial = pair.Key,
                Role = pair.Value.Role,
                Name = pair.Value.Name,
                NotAfter = pair.Value.NotAfter,
                Revoked = snapshot.Revoked.ContainsKey(pair.Key),
                Authority = pair.Value.Authority,
                Selector = pair.Value.Selector,
            }));
        foreach (var stored in snapshot.Authority?.Authorities ?? [])
        {
            using var certificate = X509CertificateLoader.LoadCertificate(stored.Certificate.Span);
            response.Authorities.Add(new AuthorityInfo
            {
                Fingerprint = CertificateAuthority.FingerprintOf(certificate),
                NotAfter = Timestamp.FromDateTime(certificate.NotAfter.ToUniversalTime()),
                Issues = stored.Issues,
            });
        }
        return response;
    }

    public async Task<RevokeCertificateResponse> RevokeAsync(RevokeCertificateRequest request, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var now = time.GetUtcNow().ToTimestamp();
        var wanted = request.Certificate;
        var found = snapshot.Issued.Where(pair => pair.Value.NotAfter > now && !snapshot.Revoked.ContainsKey(pair.Key)
            &&
            (pair.Key.Equals(wanted, StringComparison.OrdinalIgnoreCase) || pair.Value.Name == wanted)).ToList();
        if (found.Any(pair => pair.Value.Role == Role.Node.Text() && members.Find(pair.Value.Name) is not null &&
                snapshot.Trust.GetValueOrDefault(pair.Value.Name)?.Serial == pair.Key))
        {
            throw CallErrors.Precondition($"{wanted} is what a node of the cluster uses: let it leave first");
        }

        // Founding certificates were issued before there was a store; they can be named by their serial number.
        if (found.Count == 0 && wanted.Length >= 16 && wanted.All(char.IsAsciiHexDigit) &&
            !snapshot.Revoked.ContainsKey(wanted.ToUpperInvariant()))
        {
            found.Add(new(
                wanted.ToUpperInvariant(),
                new IssuedRecord { NotAfter = (time.GetUtcNow() + CertificateAuthority.Lifetime).ToTimestamp() }));
        }

        if (found.Count == 0)
        {
            throw CallErrors.NotFound($"no valid certificate '{wanted}'");
        }

        await writer.CommitAndWaitAsync(new Transaction(Revocations(found, request.Reason)), ct);

        return new RevokeCertificateResponse { Revoked = (uint)found.Count };
    }

    /// <summary>The writes that revoke.</summary>
    public static IEnumerable<RequestOp> Revocations(
        IEnumerable<KeyValuePair<string, IssuedRecord>> certificates, string reason) => certificates.Select(
        pair => ApiTables.Revoked.Put(
            pair.Key, new RevocationRecord { NotAfter = pair.Value.NotAfter, Reason = reason }));

    public async Task<RotateAuthorityResponse> RotateAsync(bool finish, Caller caller, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var record = snapshot.Authority?.Clone() ?? throw CallErrors.Precondition(
            "this cluster has no authority of its own: its certificates come from the operator's PKI");
        if (finish)
        {
            Finish(snapshot, record, caller);
        }
        else if (record.Authorities.Count > 1)
        {
            throw CallErrors.Precondition(
                "the authority is being changed already: 'mkctl cert rotate-ca --finish' ends it");
        }
        else
        {
            record.Authorities.Add(authority.Create());
        }

        _ = await writer.CommitAndWaitAsync(
            new Transaction().IfUnchanged(ApiTables.Authority, snapshot).Put(ApiTables.Authority, record), ct)
            ?? throw CallErrors.Aborted("the authority was changed at the same time");
        return new RotateAuthorityResponse
        {
            Fingerprint = CertificateAuthorityStore.FingerprintOf(record.Authorities[^1]),
        };
    }

    private void Finish(ClusterSnapshot snapshot, AuthorityRecord record, Caller caller)
    {
        if (record.Authorities.Count < 2)
        {
            throw CallErrors.Precondition("the authority is not being changed");
        }

        var issuer = CertificateAuthorityStore.FingerprintOf(CertificateAuthorityStore.IssuerIn(snapshot)!);
        foreach (var member in members.All)
        {
            if (snapshot.Trust.GetValueOrDefault(member.Name) is not { } trust || trust.OwnAuthority != issuer)
            {
                throw CallErrors.Precondition($"{member.Name} has no certificate of the new authority yet");
            }
        }

        if (!record.Authorities[^1].Issues)
        {
            throw CallErrors.Precondition("not every node trusts the new authority yet");
        }

        if (caller.Serial.Length > 0 && snapshot.Issued.GetValueOrDefault(caller.Serial)?.Authority != issuer)
        {
            throw CallErrors.Precondition(
                "your own certificate is of the old authority, and this would lock you out: run 'mkctl cert renew' first");
        }

        record.Authorities.RemoveAt(0);
    }

    private async Task<string> IssueAsync(
        Role role, string name, string selector, PublicKey key, TimeSpan lifetime, CancellationToken ct,
        IEnumerable<string>? hosts = null)
    {
        if (role != Role.Node && tracker.Current.Issued.Count >= Limits.Certificates)
        {
            throw CallErrors.Precondition(
                $"{Limits.Certificates} certificates are valid at this time: use a token until some have expired");
        }

        var (certificate, record) = authority.Issue(role, name, key, hosts ?? [], lifetime, selector: selector);
        using (certificate)
        {
            await writer.CommitAndWaitAsync(new Transaction(record), ct);

            return certificate.ExportCertificatePem() + "\n";
        }
    }

    /// <summary>Reads a request for a certificate.</summary>
    /// <exception cref="RpcException">It is none.</exception>
    public static PublicKey ReadRequest(byte[] request)
    {
        try
        {
            return KeyRequest.Read(request);
        }
        catch (FormatException e)
        {
            throw CallErrors.Invalid($"certificate_request: {e.Message}");
        }
    }
}
