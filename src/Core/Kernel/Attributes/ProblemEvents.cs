using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Kernel.Attributes;

/// <summary>Keeps the problems that drivers report, such as suspended I/O, after they have left the status.</summary>
internal static class ProblemEvents
{
    /// <summary>The event for an attribute's new value, if a problem begins, ends or changes its code. Pure.</summary>
    /// <remarks>It is no warning, since the problem itself opens the incident.</remarks>
    public static Event? Of(ClusterSnapshot before, AttributeOfNode at, string value)
    {
        if (NodeAttributes.SubjectOfProblem(before, at.Name) is not { } resource)
        {
            return null;
        }

        var earlier = NodeAttributes.ProblemIn(before.Attributes.GetValueOrDefault(at)?.Value, resource);
        var now = NodeAttributes.ProblemIn(value, resource);
        return earlier?.Code == now?.Code ? null
            : now is null ? About("ProblemEnded", earlier!.Code, $" has ended for {resource}")
            : About("ProblemBegan", now.Code, $": {now.Message}");

        Event About(string code, string problem, string rest) => EventFactory.About(
            "Resource", resource, code, Severity.Info, $"{problem} on {at.Node}{rest}", ("problem", problem));
    }
}
