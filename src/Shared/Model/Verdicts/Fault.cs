using Microkernel.V1;

namespace Microkernel.Model.Verdicts;

/// <summary>A problem that stands by itself, and those that follow from it.</summary>
/// <param name="Cause">The one to act on.</param>
/// <param name="Consequences">The others.</param>
public sealed record Fault(Problem Cause, IReadOnlyList<Problem> Consequences)
{
    /// <summary>Gets the severity of the worst of them.</summary>
    public Severity Severity => Consequences.Append(Cause).Max(problem => problem.Severity);

    /// <summary>Groups problems, the worst first. One whose cause is not among them stands by itself.</summary>
    public static List<Fault> Among(IReadOnlyList<Problem> problems)
    {
        var byName = problems.Where(one => one.CausedBy is null)
            .ToLookup(one => new ProblemReference { Code = one.Code, About = one.About });
        var byCause = problems.ToLookup(one => one.CausedBy is { } cause ? byName[cause].FirstOrDefault() : null);
        var faults = byCause[null].Select(one => new Fault(one, [.. byCause[one]]));
        return [.. faults.OrderByDescending(one => one.Severity)];
    }
}
