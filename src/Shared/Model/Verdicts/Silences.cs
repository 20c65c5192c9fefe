using Microkernel.V1;

namespace Microkernel.Model.Verdicts;

/// <summary>Decides which problems a silence or an acknowledgement covers. Pure.</summary>
public static class Silences
{
    /// <summary>Adds the silences that are in force to a status, and marks the problems that they cover.</summary>
    public static void AddTo(GetStatusResponse status, IEnumerable<Silence> stored)
    {
        // A node without quorum cannot know whether somebody has ended them.
        status.Silences.Add(stored.Where(one => status.Quorate && (one.Until is null || one.Until > status.Time)));
        foreach (var silence in status.Silences)
        {
            foreach (var problem in Matching(status, silence.Code, silence.Object))
            {
                problem.Silence ??= problem.Severity <= silence.Severity ? silence : null;
            }
        }
    }

    /// <summary>Returns the problems of a code and an object, either of which may be empty for all.</summary>
    public static IEnumerable<Problem> Matching(GetStatusResponse status, string code, string name)
    {
        var isNamed = Selector(status, name);
        return status.Problems.Where(problem => problem.Severity >= Severity.Warning
            && (code.Length == 0 || problem.Code == code) && isNamed(problem.About?.Name ?? ""));
    }

    /// <summary>Returns a test for the objects that a name stands for.</summary>
    public static Func<string, bool> Selector(GetStatusResponse status, string name)
    {
        var parts = status.Resources.Where(one => one.Group == name || one.Database?.Name == name)
            .Select(one => one.Name).ToHashSet();
        return other => name.Length == 0 || other == name || parts.Contains(other);
    }
}
