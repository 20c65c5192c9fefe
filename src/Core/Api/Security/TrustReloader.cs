using System.Collections.Frozen;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel;
using Microkernel.Kernel.Configuration;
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
internal sealed partial class TrustReloader : BackgroundService
{
    private static readonly TimeSpan TurnInterval = TimeSpan.FromSeconds(5);

    private readonly TlsOptionsFactory _tls;
    private readonly CoreOptions _options;
    private readonly ClusterTracker _tracker;
    private readonly CertificateAuthorityStore _authority;
    private readonly NodeCertificateRenewer _renewer;
    private readonly DataKeyRing _keys;
    private readonly IncomingConnections _incoming;
    private readonly IQuorum _quorum;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly TimeProvider _time;
    private readonly ILogger<TrustReloader> _logger;
    private readonly MemberCertificateFile _kept;
    private readonly Signal _signal = new(rest: TimeSpan.FromMilliseconds(100));
    private FrozenSet<string> _revoked = FrozenSet<string>.Empty;
    private DateTime _filesRead = DateTime.MinValue;

    public TrustReloader(
        TlsOptionsFactory tls, CoreOptions options, ClusterTracker tracker, CertificateAuthorityStore authority,
        NodeCertificateRenewer renewer,
        DataKeyRing keys, IncomingConnections incoming, IQuorum quorum, StateWriter writer, NodeIdentity self,
        TimeProvider time, ILogger<TrustReloader> logger)
    {
        (_tls, _options, _tracker, _authority, _renewer, _keys) = (tls, options, tracker, authority, renewer, keys);
        (_incoming, _quorum, _writer, _self, _time, _logger) = (incoming, quorum, writer, self, time, logger);
        _kept = new MemberCertificateFile(options.Pki.MemberCertificates);
        _tracker.Follow(
            now => (now.AuthorityRevision, now.Revoked, now.Trust, now.HeartbeatKey, now.Objects), _signal.Set);
        _quorum.Changed += _signal.Set;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                ReloadChangedFiles();
                FollowRevocations();
                _renewer.EndServingOld();
                FollowAuthorities();
                if (_quorum.HasQuorum && _tracker.Current.Revision > 0)
                {
                    await WriteAsync(stoppingToken);
                    _kept.Keep(MemberCertificates(_tracker.Current));
                }
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(_logger, e.Message);
            }
            await _signal.WaitAsync(TurnInterval, _time, stoppingToken).Ended();
        }
    }

    /// <summary>An operator's PKI renews by replacing the files.</summary>
    private void ReloadChangedFiles()
    {
        var files = _options.TlsFiles;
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

        _tls.Identity.Reload();
        LogReloaded(_logger, _tls.Identity.Certificate?.SerialNumber ?? "", _tls.Identity.Authorities.Count);
    }

    private void FollowRevocations()
    {
        var snapshot = _tracker.Current;
        if (!_revoked.SetEquals(snapshot.Revoked.Keys))
        {
            _revoked = snapshot.Revoked.Keys.ToFrozenSet(StringComparer.OrdinalIgnoreCase);
            _tls.Identity.Revoke(_revoked);
        }

        _tls.Identity.ExemptFromExpiry(snapshot.Trust.Count == 0 ? _kept.Read() : MemberCertificates(snapshot));
        var now = _time.GetUtcNow();
        var ended = _incoming.EndDistrusted(_revoked, _tls.Identity, now);
        if (ended > 0)
        {
            LogEnded(_logger, ended);
        }

        _tls.EndDistrusted(_revoked, now);
    }

    /// <summary>None with an operator's PKI, which has its own rules.</summary>
    private static IEnumerable<MemberCertificate> MemberCertificates(ClusterSnapshot snapshot) =>
        snapshot.Authority is null ? [] : snapshot.Trust.Select(trust =>
            new MemberCertificate(trust.Key, trust.Value.Serial, trust.Value.NotBefore?.ToDateTimeOffset()));

    private void FollowAuthorities()
    {
        if (_tracker.Current.Authority is not { } wanted || _options.TlsAuthorities.Length > 0)
        {
            return;
        }

        var known = _tls.Identity.Authorities.Select(CertificateAuthority.FingerprintOf).ToHashSet();
        if (known.SetEquals(wanted.Authorities.Select(CertificateAuthorityStore.FingerprintOf)))
        {
            return;
        }

        PemFiles.WritePublic(_options.Pki.Authorities, PemFiles.Text(_authority.Authorities));
        _tls.Identity.Reload();
        LogReloaded(_logger, _tls.Identity.Certificate?.SerialNumber ?? "", _tls.Identity.Authorities.Count);
    }

    private async Task WriteAsync(CancellationToken ct)
    {
        await _authority.FoundAsync(ct);
        var snapshot = _tracker.Current;
        await _renewer.ServeOldAsync(ct);
        if (await _renewer.RenewIfDueAsync(ct))
        {
            LogRenewed(_logger, _tls.Identity.Certificate!.SerialNumber);
        }

        var record = new TrustRecord
        {
            Authorities = { _tls.Identity.Authorities.Select(CertificateAuthority.FingerprintOf) },
            OwnAuthority = _renewer.AuthorityFingerprint ?? "",
            Serial = _tls.Identity.Certificate?.SerialNumber ?? "",
            NotBefore = _tls.Identity.Certificate?.NotBefore.ToUniversalTime().ToTimestamp(),
            DataKeys = { _keys.Keys.Select(key => key.Id) },
        };
        if (!record.Equals(snapshot.Trust.GetValueOrDefault(_self.Node)))
        {
            await _writer.PutAsync(StateKeys.TrustOf(_self.Node), record, ct);
        }
    }
}
