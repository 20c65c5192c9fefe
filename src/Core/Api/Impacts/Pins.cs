using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Rules;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>Tells the places that an operator has declared from those that a fault or a ban has left. Pure.</summary>
internal static class Pins
{
    /// <summary>A rule about what drivers report, as a failing check, is a fault and no declared place.</summary>
    public static bool AreDeclared(Shortfall shortfall, ClusterSnapshot snapshot) => shortfall.Constraints
        .Select(name => snapshot.Find(Kind.Location, name)).OfType<V1.Object>().All(one => !Bans.IsBan(one)
            && one.Location.Rules.All(rule => DeclaredHosts.ReadsDeclaredAttributes(rule, snapshot.OfKind(Kind.Node))));
}
