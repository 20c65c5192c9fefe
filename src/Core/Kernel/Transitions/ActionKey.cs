using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>Identifies an action across plans: the same action planned twice is one action.</summary>
internal readonly record struct ActionKey(ActionKind Kind, string Node, string Resource)
{
    public static ActionKey Of(PlannedAction action) => new(action.Kind, action.Node, action.Resource);

    /// <summary>Name of a kind of action for people and programs, as "migrate_to".</summary>
    public static string NameOf(ActionKind kind) => PlanMessages.NameOf(kind);

    public override string ToString() =>
        Resource.Length > 0 ? $"{NameOf(Kind)} {Resource} on {Node}" : $"{NameOf(Kind)} {Node}";
}
