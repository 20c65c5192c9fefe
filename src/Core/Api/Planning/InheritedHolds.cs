using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Planning;

/// <summary>A resource that leaves its group keeps the group's holds, so that nothing starts unasked. Pure.</summary>
internal static class InheritedHolds
{
    /// <summary>Gives the holds to the former members among the objects after a change, and returns those.</summary>
    /// <param name="before">The store.</param>
    /// <param name="after">The objects as they are to be, by their keys.</param>
    /// <param name="applied">The objects of the request. A manifest for a member ends the holds of manifests.</param>
    public static List<Object> PassOn(
        ClusterSnapshot before, IDictionary<string, Object> after, IReadOnlyCollection<Object> applied)
    {
        var heirs = new List<Object>();
        foreach (var former in before.OfKind(Kind.Group).Where(one => Holds.On(one).Any()))
        {
            var staying = after.TryGetValue(ObjectCodec.Key(former), out var changed) ? changed.Group.Members : [];
            foreach (var name in former.Group.Members.Except(staying))
            {
                var key = ObjectCodec.Key(before.Find(Kind.Resource, name)!);
                var holds = Holds.On(former)
                    .Except(applied.Any(one => one.Resource is not null && one.Name() == name)
                        ? former.Metadata.ManifestHolds
                        : [])
                    .Except(applied.Where(one => one.Group?.Members.Contains(name) == true).SelectMany(Holds.On));
                if (after.TryGetValue(key, out var member) && holds.Except(Holds.On(member)).ToList() is [_, ..] added)
                {
                    after[key] = Holds.With(member, added);
                    after[key].Metadata.Revision = 0;
                    after[key].Metadata.Generation++;
                    heirs.Add(after[key]);
                }
            }
        }

        return heirs;
    }

    public static V1.FieldWarning WarningOf(Object heir) => heir.Warning(
        $"it keeps {string.Join(" and ", Holds.On(heir).Select(hold => $"spec.{hold}"))} from its former group");
}
