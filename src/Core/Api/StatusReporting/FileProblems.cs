using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>Files that a host cannot write, and content that they have replaced.</summary>
internal static class FileProblems
{
    /// <summary>Adds what online nodes report.</summary>
    public static void Add(List<Problem> problems, ClusterSnapshot snapshot)
    {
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
