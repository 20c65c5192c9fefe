using Microkernel.Import.Sources;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>rsc_ticket: resources that run at the one of several sites that booth has granted a ticket.</summary>
internal static class CibTickets
{
    public static void Import(CibScope cib)
    {
        foreach (var element in cib.In("constraints").Where(e => e.Name == "rsc_ticket").ToList())
        {
            var ticket = element.Take("ticket") ?? string.Empty;
            var policy = element.Take("loss-policy");
            var needs = NeedsOf(element, cib).ToList();
            element.TakeWhole();
            if (needs.Count == 0)
            {
                cib.Context.SayOnce(NoCounterpart, element, "no resource that needs the ticket is there");
                continue;
            }

            cib.Context.Saved?.Tickets.AddRange(
                needs.Select(n => new SavedTicket(n.Resource, ticket, n.Role == Role.Promoted && policy != "stop")));
            cib.Context.Say(
                NoCounterpart, element,
                $"tickets between sites (booth) have no counterpart: at the site that waits, set targetRole Stopped on "
                    + string.Join(", ", needs.Select(n => n.Resource).Distinct()));
        }
    }

    private static IEnumerable<(string Resource, Role Role)> NeedsOf(SourceElement element, CibScope cib)
    {
        if (element.Children.Any(c => c.Name == "resource_set"))
        {
            return (CibSets.Read(element, cib) ?? []).SelectMany(s => s.Resources.Select(r => (r, s.Role)));
        }

        var role = CibValues.RoleOf(element.Take("rsc-role"));
        return cib.Expand(element.Take("rsc")).Select(id => cib.Find(id, element)).OfType<CibReference>()
            .Select(found => (found.Name, role));
    }
}
