using Google.Protobuf.Collections;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>
/// Starts the addresses of a SAN after its targets. An initiator that reaches a host whose target is missing may give
/// up, while one that reaches nobody keeps trying.
/// </summary>
/// <param name="unit">The group of the targets, or the only target.</param>
/// <param name="last">The target that starts last.</param>
/// <param name="context">The import.</param>
internal sealed class AddressOrder(ObjectDraft unit, NativeResource last, ImportContext context)
{
    // Any other resource between an address and the targets may need the address.
    private static readonly string[] Storage =
    [
        NativeResource.Target, "ocf:heartbeat:Filesystem", "ocf:heartbeat:LVM", SharedVolumes.Activator,
        "ocf:heartbeat:Raid1",
    ];

    private readonly RepeatedField<string> _members = unit.Object.Group?.Members ?? [last.Name];

    private string Unit => unit.Object.Name();

    public void PutLast()
    {
        var addresses = context.Drafts.Where(draft => draft.Object.Resource is { } spec && TargetOrder.IsAddress(spec));
        foreach (var address in addresses.Reverse().ToList())
        {
            var name = address.Object.Name();
            if (_members.Contains(name) ? MoveMember(name) : context.GroupOf(address) is null && OrderAfter(name))
            {
                context.Say(
                    ChangedMeaning, address.Source, address.Source.Title,
                    "the address now starts after the targets and stops before them, so that initiators wait during a"
                        + " failover, and are not refused",
                    address);
            }
        }
    }

    private bool MoveMember(string address)
    {
        var (from, to) = (_members.IndexOf(address), _members.IndexOf(last.Name));
        if (from > to || !_members.Take(to).Skip(from).All(NeedsNoAddress) || Orders(address).Count > 0)
        {
            return false;
        }

        _members.RemoveAt(from);
        _members.Insert(to, address);
        return true;
    }

    private bool OrderAfter(string address)
    {
        var orders = Orders(address);
        var isDirect = orders is [{ Object.Order: var only }] && (only.Then == Unit || _members.Contains(only.Then));
        if (isDirect && _members.Take(_members.IndexOf(last.Name)).All(NeedsNoAddress))
        {
            // What the targets waited for through the address, they now wait for directly.
            context.Retract(orders[0]);
            foreach (var earlier in context.Drafts.Where(draft => draft.Object.Order?.Then == address).ToList())
            {
                var copy = earlier.Object.Order.Clone();
                copy.Then = orders[0].Object.Order.Then;
                if (copy.First != Unit && !_members.Contains(copy.First))
                {
                    context.AddOrder(copy, earlier.Source);
                }
            }
        }
        else if (!PlacesOf(address).Overlaps(PlacesOf(Unit)))
        {
            return false;
        }

        if (TargetOrder.StartedBefore(last.Name, context).Contains(address)
            || TargetOrder.StartedBefore(address, context).Contains(last.Name))
        {
            return false;
        }

        context.AddOrder(new OrderSpec { First = last.Name, Then = address }, unit.Source);
        return true;
    }

    private List<ObjectDraft> Orders(string first) =>
        [.. context.Drafts.Where(draft => draft.Object.Order?.First == first)];

    /// <summary>Returns a resource with all that it must run beside.</summary>
    private HashSet<string> PlacesOf(string name)
    {
        var follows = context.Drafts.Select(draft => draft.Object.Colocation)
            .Where(colocation => colocation?.Score >= Scores.Infinity).SelectMany(ConstraintPairs.Of)
            .ToLookup(pair => UnitOf(pair.Resource), pair => UnitOf(pair.With));
        return [name, .. Reachable.From(name, follows)];

        string UnitOf(string member) => _members.Contains(member) ? Unit : member;
    }

    private bool NeedsNoAddress(string member) => context.Drafts.Any(draft => draft.Object is { Resource: { } spec }
        && draft.Object.Name() == member && (Storage.Contains(spec.Agent) || TargetOrder.IsAddress(spec)));
}
