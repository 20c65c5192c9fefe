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
                    problems.Add(ProblemKind.File.About(
                        "File", name, $"{found.Error}. What needs it does not start there.",
                        $"Fix the cause on {node}; it tries again every 10 seconds."));
                }

                if (found.SavedIn.Length > 0)
                {
                    problems.Add(ProblemKind.FileReplaced.About("File", name,
                        $"{file.Path} on {node} had other content than File/{name}, and was replaced.",
                        $"On {node}, look at the copies in {found.SavedIn}, then remove them."));
                }
            }
        }
    }
}
