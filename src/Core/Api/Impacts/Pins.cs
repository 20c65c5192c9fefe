using Microkernel.Kernel.State;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>Tells the places that an operator has declared from those that a fault has left. Pure.</summary>
internal static class Pins
{
    /// <summary>A rule about what drivers report, as a failing check, is a fault and no declared place.</summary>
    public static bool AreDeclared(Shortfall shortfall, ClusterSnapshot snapshot) => (
        from name in shortfall.Constraints
        from rule in snapshot.Find(Kind.Location, name)?.Location.Rules ?? []
        from attribute in AttributesOf(rule.When).Append(rule.ScoreAttribute)
        select attribute).All(attribute => IsDeclared(attribute, snapshot));

    private static IEnumerable<string> AttributesOf(Rule? rule) => (rule?.Terms ?? [])
        .SelectMany(term => term.Attribute is { } test ? [test.Attribute] : AttributesOf(term.Rule));

    private static bool IsDeclared(string attribute, ClusterSnapshot snapshot) =>
        attribute is "" or "#uname" or "#id" or "#kind"
        || snapshot.OfKind(Kind.Node).Any(node => node.Node.Attributes.ContainsKey(attribute));
}
