using System.Net;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.Rules;

/// <summary>
/// Checks that notify scripts watch one of the addresses that start after them. Otherwise every host would run those
/// for a backup, which often stop the service.
/// </summary>
internal static class NotifyRules
{
    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        foreach (var scripts in set.All.Where(one => one.Resource?.Agent == "check:notify"))
        {
            var served = set.Of(SpecOneofCase.Order).Where(one => one.Order.First == scripts.Name())
                .SelectMany(one => set.Find(SpecOneofCase.Group, one.Order.Then)?.Group.Members ?? [one.Order.Then])
                .Select(name => AddressOf(set.Find(SpecOneofCase.Resource, name), "ip")).OfType<IPAddress>().ToList();
            if (AddressOf(scripts, "address") is { } watched && served.Count > 0 && !served.Contains(watched))
            {
                problems.Add(
                    scripts, "spec.parameters.address", watched.ToString(),
                    "No host would become MASTER; change this and the address itself in one 'mkctl apply'",
                    string.Join(" or ", served));
            }
        }
    }

    private static IPAddress? AddressOf(V1.Object? resource, string parameter) =>
        IPAddress.TryParse(resource?.Resource.Parameters.GetValueOrDefault(parameter), out var found) ? found : null;
}
