using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>No resource is declared that conflicts with something on a host, by the word of its driver. Pure.</summary>
internal static class ConflictRule
{
    /// <summary>The resources that are new, or have another agent or other parameters.</summary>
    public static List<Declaration> Declared(ClusterSnapshot before, ClusterSnapshot after) =>
    [
        .. from next in after.OfKind(Kind.Resource)
           let old = before.Find(Kind.Resource, before.Renamed.NameOf(next.InstanceName()))?.Resource
           where old?.Agent != next.Resource.Agent || !old.Parameters.Equals(next.Resource.Parameters)
           where !CutOverRule.Adopts(before, after)
           select new Declaration
           {
               Name = next.Name(),
               Agent = next.Resource.Agent,
               Parameters = { next.Resource.Parameters },
               IsPlainClone = after.CloneOf(next.Name()) is { Promotable: null },
           },
    ];

    /// <param name="before">The store now.</param>
    /// <param name="after">The store as the change would leave it.</param>
    /// <param name="answers">What the cores have said of the <see cref="Declared"/> resources.</param>
    public static IEnumerable<Objection> Check(
        ClusterSnapshot before, ClusterSnapshot after, Dictionary<string, CheckResponse> answers)
    {
        var excused = HostAddressRule.WithAddressOfCluster(before, after, answers.Values).ToHashSet();
        return
            from answer in answers
            let taken = answer.Value.TakenAddresses.Where(one => !excused.Contains(one.Key))
            from conflict in answer.Value.Conflicts.Concat(taken)
            where after.RunsResources(answer.Key) && !after.NotProbedOn(answer.Key).Contains(conflict.Key)
            group answer.Key by conflict into alike
            select new Objection(
                $"Resource/{alike.Key.Key} on {string.Join(", ", alike.Order(NameOrder.Instance))}: {alike.Key.Value}");
    }
}
