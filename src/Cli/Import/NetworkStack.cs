using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import;

/// <summary>
/// Interfaces that lie on each other, and guests on bridges: on each node what is beneath comes first.
/// </summary>
internal static class NetworkStack
{
    private static readonly string[] Guests = ["ocf:heartbeat:Xen", "ocf:heartbeat:VirtualDomain", "xen:domain"];

    /// <summary>Binds interfaces to those beneath them, and guests to bridges.</summary>
    /// <param name="made">The interfaces by their names.</param>
    /// <param name="context">The import.</param>
    public static void Bind(IReadOnlyDictionary<string, NativeResource> made, ImportContext context)
    {
        foreach (var (name, resource) in made)
        {
            foreach (var port in (resource.ValueOf("ports") ?? resource.ValueOf("link") ?? string.Empty).Split(','))
            {
                if (port != name && made.TryGetValue(port, out var below))
                {
                    InfrastructureOrdering.Put(below, resource.Draft, resource.Draft.Source, context);
                    context.Say(
                        Mapped, resource.Draft.Source, $"{resource.Title}",
                        $"{below.Title} is {(resource.Has("link") ? "beneath" : "a port of")} it: an Order and a Colocation say so");
                }
            }
        }

        PutUnderGuests([.. made.Values.Where(r => r.Draft.Object.Resource.Agent == NativeResource.Bridge)], context);
    }

    // The boot brought bridges up before the cluster started anything; guests are what is connected to them.
    private static void PutUnderGuests(List<NativeResource> bridges, ImportContext context)
    {
        foreach (var guest in context.Drafts.Where(d => Guests.Contains(d.Object.Resource?.Agent ?? "")).ToList())
        {
            foreach (var bridge in bridges)
            {
                InfrastructureOrdering.Put(bridge, guest, bridge.Draft.Source, context);
                context.Say(
                    ChangedMeaning, bridge.Draft.Source, $"{bridge.Title}",
                    $"it was brought up at boot before {guest.Object.Title()}, which an Order and a Colocation now "
                    + "ensure; delete both if the guest does not use it",
                    bridge.Draft);
            }
        }
    }
}
