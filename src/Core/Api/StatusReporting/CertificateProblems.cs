using System.Security.Cryptography.X509Certificates;
using Microkernel.Api.Problems;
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

        yield return Wording.Certificate(node, begin, end, now.UtcDateTime, snapshot.Authority is not null);
    }
}
