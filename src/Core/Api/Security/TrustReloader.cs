using System.Collections.Frozen;
using System.Security.Cryptography;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Security.Certificates;
using Microkernel.Security.Sealing;
using Microkernel.Security.Tls;

namespace Microkernel.Api.Security;

/// <summary>
/// Keeps this node's TLS state in step with the store and its files: authorities, revocations and its own certificate;
/// closes connections that are no longer trusted. None of this needs a restart.
/// </summary>
internal sealed partial class TrustReloader(
    TlsOptionsFactory tls, CoreOptions options, ClusterTracker tracker, CertificateAuthorityStore authority,
    NodeCertificateRenewer renewer, DataKeyRing keys, IncomingConnections incoming, IQuorum quorum, StateWriter writer,
    NodeIdentity self, KernelContext kernel, TimeProvider time, ILogger<TrustReloader> logger)
    : Controller(minInterval: TimeSpan.FromMilliseconds(100))
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly MemberCertificateFile _kept = new(options.Pki.MemberCertificates);
    private FrozenSet<string> _revoked = FrozenSet<string>.Empty;
    private DateTime _filesRead = DateTime.MinValue;
    private bool _hasRecordedFounding;

    public override void Watch(Triggers on) =>
        on.Quorum().Change(now => (now.Authority, now.Revoked, now.Trust, now.HeartbeatKey, now.Objects));

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        try
        {
            await kernel.OffloadAsync(() => ReloadAsync(ct));
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or CryptographicException or RpcException)
        {
            LogFailed(logger, e.Message);
        }
        return Interval;
    }

    private async Task ReloadAsync(CancellationToken ct)
    {
        ReloadChangedFiles();
        FollowRevocations();
        renewer.EndServingOld(quorum.HasQuorum);
        FollowAuthorities();
        if (quorum.HasQuorum && tracker.Current.Revision > 0)
        {
            await WriteAsync(ct);
            _kept.Keep(MemberCertificates(tracker.Current));
            await RecordFoundingAsync(ct);
        }
    }

    private async Task RecordFoundingAsync(CancellationToken ct)
    {
        if (_hasRecordedFounding || tracker.Current.Authority is null)
        {
            return;
        }

        var records = FoundingCertificates
            .Records(tracker.Current, options.Pki, authority.Authorities, time.GetUtcNow()).ToList();
        if (records.Count > 0)
        {
            await writer.CommitAsync(new Transaction(records), ct);
        }

        _hasRecordedFounding = true;
    }

    /// <summary>An operator's PKI renews by replacing the files.</summary>
    private void ReloadChangedFiles()
    {
        var files = options.TlsFiles;
        var written = new[] { files.Certificate!, files.Key!, files.Authorities }.Max(File.GetLastWriteTimeUtc);
        if (written == _filesRead)
        {
            return;
        }

        var first = _filesRead == DateTime.MinValue;
        _filesRead = written;
        if (first)
        {
            return;
        }

        tls.Identity.Reload();
        LogReloaded(logger, tls.Identity.Certificate?.SerialNumber ?? "", tls.Identity.Authorities.Count);
    }

    private void FollowRevocations()
    {
        var snapshot = tracker.Current;
        if (!_revoked.SetEquals(snapshot.Revoked.Keys))
        {
            _revoked = snapshot.Revoked.Keys.ToFrozenSet(StringComparer.OrdinalIgnoreCase);
            tls.Identity.Revoke(_revoked);
        }

        tls.Identity.ExemptFromExpiry(snapshot.Trust.Count == 0 ? _kept.Read() : MemberCertificates(snapshot));
        var now = time.GetUtcNow();
        var ended = incoming.EndDistrusted(_revoked, tls.Identity, now);
        if (ended > 0)
        {
            LogEnded(logger, ended);
        }

        tls.EndDistrusted(_revoked, now);
    }

    /// <summary>None with an operator's PKI, which has its own rules.</summary>
    private static IEnumerable<MemberCertificate> MemberCertificates(ClusterSnapshot snapshot) =>
        snapshot.Authority is null ? [] : snapshot.Trust.Select(trust =>
            new MemberCertificate(trust.Key, trust.Value.Serial, trust.Value.NotBefore?.ToDateTimeOffset()));

    private void FollowAuthorities()
    {
        if (tracker.Current.Authority is not { } wanted || options.TlsAuthorities.Length > 0)
        {
            return;
        }

        var known = tls.Identity.Authorities.Select(CertificateAuthority.FingerprintOf).ToHashSet();
        if (known.SetEquals(wanted.Authorities.Select(CertificateAuthorityStore.FingerprintOf)))
        {
            return;
        }

        PemFiles.WritePublic(options.Pki.Authorities, PemFiles.Text(authority.Authorities));
        tls.Identity.Reload();
        LogReloaded(logger, tls.Identity.Certificate?.SerialNumber ?? "", tls.Identity.Authorities.Count);
    }

    private async Task WriteAsync(CancellationToken ct)
    {
        await authority.InitializeAsync(ct);
        var snapshot = tracker.Current;
        await renewer.ServeOldAsync(ct);
        if (await renewer.RenewIfDueAsync(ct))
        {
            LogRenewed(logger, tls.Identity.Certificate!.SerialNumber);
        }

        var record = new TrustRecord
        {
            Authorities = { tls.Identity.Authorities.Select(CertificateAuthority.FingerprintOf) },
            OwnAuthority = renewer.AuthorityFingerprint ?? "",
            Serial = tls.Identity.Certificate?.SerialNumber ?? "",
            NotBefore = tls.Identity.Certificate?.NotBefore.ToUniversalTime().ToTimestamp(),
            DataKeys = { keys.Keys.Select(key => key.Id) },
        };
        if (!record.Equals(snapshot.Trust.GetValueOrDefault(self.Node)))
        {
            await writer.PutAsync(ApiTables.Trust, self.Node, record, ct);
        }
    }
}
