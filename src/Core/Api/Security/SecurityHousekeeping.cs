using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Api.Security;

/// <summary>
/// On the leader: lets a new authority issue once every node trusts it, and deletes expired tokens, certificates and
/// revocations.
/// </summary>
internal sealed partial class SecurityHousekeeping(
    LeaderWriter writer, MemberDirectory members, TimeProvider time, ILogger<SecurityHousekeeping> logger)
    : Controller(minInterval: TimeSpan.FromSeconds(2))
{
    /// <summary>What has expired is refused at once; this is only how soon it is deleted.</summary>
    private static readonly TimeSpan ExpiryInterval = TimeSpan.FromSeconds(10);

    public override void Watch(Triggers on) => on.Quorum().Change(now => (now.Authority, now.Trust));

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        await LetNewAuthorityIssueAsync(snapshot, ct);
        var now = time.GetUtcNow().ToTimestamp();
        List<RequestOp> expired =
        [
            .. snapshot.Tokens.Where(one => one.Value.NotAfter < now).Select(one => ApiTables.Tokens.Delete(one.Key)),
            .. snapshot.Issued.Where(one => one.Value.NotAfter < now).Select(one => ApiTables.Issued.Delete(one.Key)),
            .. snapshot.Revoked.Where(one => one.Value.NotAfter < now).Select(one => ApiTables.Revoked.Delete(one.Key)),
        ];
        await writer.WriteAsync(expired, ct);
        return ExpiryInterval;
    }

    private async Task LetNewAuthorityIssueAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (snapshot.Authority is not { Authorities.Count: > 1 } record || record.Authorities[^1].Issues)
        {
            return;
        }

        var fingerprint = CertificateAuthorityStore.FingerprintOf(record.Authorities[^1]);
        if (!members.All.All(member =>
                snapshot.Trust.GetValueOrDefault(member.Name)?.Authorities.Contains(fingerprint) == true))
        {
            return;
        }

        var changed = record.Clone();
        foreach (var stored in changed.Authorities)
        {
            stored.Issues = false;
        }

        changed.Authorities[^1].Issues = true;
        await writer.CommitAsync(
            new Transaction().IfUnchanged(ApiTables.Authority, snapshot).Put(ApiTables.Authority, changed), ct);
        LogIssues(logger, fingerprint);
    }

    [LoggerMessage(3, LogLevel.Information, "Every node trusts the authority {Fingerprint}: it issues from now on",
        EventName = "AuthorityIssues")]
    private static partial void LogIssues(ILogger logger, string fingerprint);
}
