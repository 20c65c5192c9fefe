using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>
/// Adds order constraints for what the hosts' boot had brought up before the old cluster started anything.
/// </summary>
internal static class BootOrdering
{
    public static readonly string[] Guests = ["xen:domain", "ocf:heartbeat:Xen", "ocf:heartbeat:VirtualDomain"];

    /// <summary>Agents of what lies on whole disks.</summary>
    public static readonly string[] OnDisks =
        ["ocf:heartbeat:LVM", "ocf:heartbeat:LVM-activate", "ocf:heartbeat:Filesystem", .. Guests];

    /// <summary>
    /// Puts something before all that has one of the agents. It need not succeed: nobody knows what lies on what.
    /// </summary>
    public static void Put(NativeResource first, IReadOnlyList<string> before, ImportContext context)
    {
        foreach (var then in context.Drafts.Where(d => before.Contains(d.Object.Resource?.Agent ?? ""))
            .Select(d => d.Object.Name()).ToList())
        {
            context.AddOrder(
                new OrderSpec { First = first.Name, Then = then, Kind = OrderKind.Optional }, first.Draft.Source);
            context.Say(
                ImportSeverity.Mapped, first.Draft.Source, first.Title,
                $"it was brought up at boot before {then}, which an Order now ensures");
        }
    }
}
