using System.Security.Cryptography.X509Certificates;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of this node's own certificate.</summary>
internal static class CertificateProblems
{
    /// <summary>Renewal is due when a third of the time is left; with a tenth it has failed.</summary>
    private const double LateShare = 0.1;

    /// <summary>What is wrong with a node's certificate by its clock; nothing where it has none.</summary>
    public static IEnumerable<Problem> Of(
        string node, X509Certificate2? own, ClusterSnapshot snapshot, DateTimeOffset now)
    {
        if (own is null)
        {
            yield break;
        }

        var begin = own.NotBefore.ToUniversalTime();
        var end = own.NotAfter.ToUniversalTime();
        if (now >= begin && end - now > (end - begin) * LateShare)
        {
            yield break;
        }

        var kind = now < begin || now > end
            ? ProblemKind.Certificate
            : ProblemKind.Certificate with { Severity = Severity.Warning };
        yield return kind.About("Node", node,
            $"The certificate of {node} is valid from {begin:yyyy-MM-dd HH:mm} to {end:yyyy-MM-dd HH:mm} UTC; by its clock it is "
            + $"{now.UtcDateTime:yyyy-MM-dd HH:mm}.",
            snapshot.Authority is null
                ? "Check the clock. Then have your PKI replace the file that tls-cert names: other nodes refuse an expired one."
                : "Check the clock. The node renews its certificate as soon as it has a quorum.");
    }
}
