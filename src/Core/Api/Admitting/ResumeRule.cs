using Microkernel.Kernel.State;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>A restored cluster is held until its hosts have reported, and its Files undo nothing. Pure.</summary>
internal static class ResumeRule
{
    public static IEnumerable<Objection> Check(ClusterSnapshot before, ClusterSnapshot after)
    {
        if (!before.Cluster.Maintenance || after.Cluster.Maintenance)
        {
            return [];
        }

        var unmet =
            from member in before.Members
            where StoreHistory.IsUnmet(member.Value)
            select $"{member.Key} has not reported since the restore. Restore the same backup there";
        var overwritten =
            from report in OnlineNodes.Reports(before)
            from name in report.Value.DifferingFiles
            let file = before.Find(Kind.File, name)
            where file?.Metadata.Revision < before.History.Revision && file.Equals(after.Find(Kind.File, name))
            select $"the restored File {name} would overwrite other contents on {report.Key}. See 'mkctl resume'";
        return unmet.Concat(overwritten).Select(reason => new Objection(reason));
    }
}
