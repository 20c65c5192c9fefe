using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Applications;

/// <summary>On the leader, reports the Files whose certificate is about to expire.</summary>
internal sealed class FileCertificates(SecretVault vault, IQuorum quorum, KernelContext kernel, TimeProvider time)
    : Controller(minInterval: TimeSpan.FromSeconds(1)), IReportSource
{
    /// <summary>ACME clients renew when a third of the time is left.</summary>
    private const double LateShare = 0.2;

    private static readonly TimeSpan NoticeMax = TimeSpan.FromDays(30), Interval = TimeSpan.FromHours(1);

    private Dictionary<string, Timestamp> _expiring = [];

    public event Action? Changed;

    /// <summary>Returns when the first certificate of a text in PEM expires, if that is soon or past.</summary>
    public static Timestamp? NearEndOf(string content, DateTimeOffset now)
    {
        if (!content.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal))
        {
            return null;
        }

        try
        {
            using var certificate = X509Certificate2.CreateFromPem(content);
            var end = certificate.NotAfter.ToUniversalTime();
            var left = end - now.UtcDateTime;
            var isNear = left < NoticeMax && left < (end - certificate.NotBefore.ToUniversalTime()) * LateShare;
            var endsBeforeNextLook = left < Interval;
            return isNear || endsBeforeNextLook ? end.ToTimestamp() : null;
        }
        catch (CryptographicException)
        {
            // A template or a manual may only mention one.
            return null;
        }
    }

    public void AddTo(NodeReport report) => report.ExpiringFiles.Add(_expiring);

    public override void Watch(Triggers on) => on.Change(now => now.ObjectsRevision).Leadership();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var hasWork = quorum.IsLeader && snapshot.OfKind(Kind.File).Any();
        var before = _expiring;
        _expiring = hasWork ? await kernel.OffloadAsync(() => Find(snapshot)) : [];
        if (before.Count + _expiring.Count > 0)
        {
            Changed?.Invoke();
        }

        return hasWork ? Interval : null;
    }

    private Dictionary<string, Timestamp> Find(ClusterSnapshot snapshot) => (
        from file in snapshot.OfKind(Kind.File)
        let content = file.File.Secret is { } secret
            ? vault.Resolve(snapshot, secret)
            : file.File.OwnContent().ToStringUtf8()
        let end = NearEndOf(content, time.GetUtcNow())
        where end is not null
        select KeyValuePair.Create(file.Name(), end)).ToDictionary();
}
