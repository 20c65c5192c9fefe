using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Admitting;

/// <summary>Words what the starts and promotions of a plan would lose, as their drivers report it. Pure.</summary>
internal static class Caveats
{
    public static List<string> Of(ClusterSnapshot snapshot, Plan? plan) =>
    [
        .. from action in plan?.Actions ?? []
           where action.Kind is ActionKind.Start or ActionKind.Promote
           let resource = InstanceNames.ResourceOf(action.Resource)
           let record = snapshot.Attributes.GetValueOrDefault(new(action.Node, $"caveat:{resource}"))
           where record is not null && NodeAttributes.IsCurrent(snapshot, action.Node, record)
           select $"When {action.Node} takes {resource} over, it {record.Value}.",
    ];
}
