using Microkernel.Api.Problems;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Remembers which problems a node has logged, and says which are new and which are gone. Pure.</summary>
internal sealed class LoggedProblems
{
    /// <summary>Every node is without a quorum during an election, which is over in less.</summary>
    public static readonly TimeSpan ElectionTime = TimeSpan.FromSeconds(3);

    private Dictionary<(string Code, string Kind, string Name), Problem> _known = [];

    /// <param name="status">The status; null on a node that follows a leader.</param>
    /// <param name="withoutQuorum">How long the node has had no quorum.</param>
    public (List<Problem> Appeared, List<Problem> Gone) Take(GetStatusResponse? status, TimeSpan? withoutQuorum)
    {
        if (status is { Quorate: false } && !(withoutQuorum >= ElectionTime))
        {
            return ([], []);
        }

        var follows = status is null || (status.Quorate && status.Leader != status.Node);
        var before = _known;
        _known = (follows ? [] : ProblemKind.OnlyKnown(status!).Problems).Where(problem => !problem.Transient)
            .GroupBy(problem => (problem.Code, problem.About.Kind, problem.About.Name))
            .ToDictionary(same => same.Key, same => same.First());
        return (Except(_known, before), Except(before, _known).FindAll(problem => SeesEnd(problem.Code)));

        // Of what is not its own a node that does not lead, or has no quorum, only loses sight.
        bool SeesEnd(string code) => follows
            ? code == ProblemKind.QuorumLost.Code || code == ProblemKind.TwoNodes.Code
            : status!.Quorate || ProblemKind.KnownWithoutQuorum.Any(kind => kind.Code == code);
    }

    private static List<Problem> Except<TKey>(Dictionary<TKey, Problem> these, Dictionary<TKey, Problem> those)
        where TKey : notnull => [.. these.Where(pair => !those.ContainsKey(pair.Key)).Select(pair => pair.Value)];
}
