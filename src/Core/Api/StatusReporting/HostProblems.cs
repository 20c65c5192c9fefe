using Microkernel.Api.Problems;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of hosts: disks, what they start at boot, and what their drivers report.</summary>
internal static class HostProblems
{
    private const int MessagesMax = 3;

    /// <summary>Adds what online nodes report.</summary>
    public static void Add(List<Problem> problems, ClusterSnapshot snapshot)
    {
        List<(string Node, Problem Problem)> reported = [];
        var attributes = NodeAttributes.Reported(snapshot);
        foreach (var (node, report) in OnlineNodes.Reports(snapshot))
        {
            if (report.InternalErrors.Count > 0)
            {
                problems.Add(Wording.Internal(node, report.InternalErrors));
            }

            if (SupportedVersions.IsTooOld(report.Version))
            {
                problems.Add(Wording.OldCore(node, report.Version));
            }

            if (report.DiskFull)
            {
                problems.Add(Wording.DiskFull(node));
            }

            foreach (var resource in ResourcesNamedBy(attributes[node].Select(one => one.Name), snapshot))
            {
                if (NodeAttributes.BootRemedyAt(snapshot, new ResourceOnNode(node, resource)) is { } command)
                {
                    problems.Add(Wording.StartsAtBoot(resource, node, command));
                }

                if (NodeAttributes.ProblemAt(snapshot, new ResourceOnNode(node, resource)) is { } problem)
                {
                    reported.Add((node, problem));
                }
            }
        }

        problems.AddRange(reported.GroupBy(one => (one.Problem.Code, one.Problem.About.Name)).Select(Merge));
    }

    /// <summary>Few resources have an attribute such as "problem:web" on a node.</summary>
    private static IEnumerable<string> ResourcesNamedBy(IEnumerable<string> attributes, ClusterSnapshot snapshot) =>
        attributes.Select(name => snapshot.Renamed.NameOf(name.Split(':', 2)[^1])).Distinct()
            .Where(name => snapshot.Find(Object.SpecOneofCase.Resource, name) is not null)
            .Order(StringComparer.Ordinal);

    /// <summary>Makes one problem of what several nodes report of a resource with one code, the worst first.</summary>
    private static Problem Merge(IEnumerable<(string Node, Problem Problem)> reports)
    {
        var alike = reports.OrderByDescending(one => one.Problem.Severity).ThenBy(one => one.Node, NameOrder.Instance)
            .GroupBy(one => one.Problem.Message).ToList();
        var merged = alike[0].First().Problem.Clone();
        var further = alike.Skip(MessagesMax).SelectMany(same => same).ToList();
        merged.Message = string.Join(' ', alike.Take(MessagesMax).Select(same => $"On {Nodes(same)}: {same.Key}"))
            + (further.Count > 0 ? $" Also on {Nodes(further)}." : "");
        return merged;

        static string Nodes(IEnumerable<(string Node, Problem Problem)> some) =>
            string.Join(", ", some.Select(one => one.Node));
    }
}
