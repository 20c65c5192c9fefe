using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>Files that cannot be written, have replaced content, are not read yet, or are about to expire.</summary>
internal static class FileProblems
{
    /// <summary>Adds what online nodes report.</summary>
    public static void Add(List<Problem> problems, ClusterSnapshot snapshot, GetStatusResponse status)
    {
        problems.AddRange(
            from resource in status.Resources
            let behind = resource.Instances.Where(one => one.ChangedFiles.Count > 0).ToList()
            where behind.Count > 0
            select Wording.RestartPending(resource.Name, behind));
        problems.AddRange(
            from file in snapshot.Reports.GetValueOrDefault(status.Leader)?.ExpiringFiles ?? []
            orderby file.Key
            select Wording.FileExpires(file.Key, file.Value.ToDateTime(), hasExpired: file.Value < status.Time));
        foreach (var (node, report) in OnlineNodes.Reports(snapshot))
        {
            foreach (var (name, found) in report.Files.OrderBy(pair => pair.Key, StringComparer.Ordinal))
            {
                if (snapshot.Find(Object.SpecOneofCase.File, name)?.File is not { } file)
                {
                    continue;
                }

                if (found.Error.Length > 0)
                {
                    problems.Add(Wording.FileFails(name, node, found.Error));
                }

                if (found.SavedIn.Length > 0)
                {
                    problems.Add(Wording.FileReplaced(name, file.Path, node, found.SavedIn));
                }
            }
        }
    }
}
