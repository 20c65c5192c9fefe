using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Impacts;

/// <summary>The capacity that edited resources will need, which their agents report only afterwards. Pure.</summary>
internal static partial class ExpectedNeeds
{
    /// <summary>The resources whose parameters ask for another size, with that as their utilization.</summary>
    public static IEnumerable<Object> Of(ClusterSnapshot before, ClusterSnapshot after) =>
        from next in after.OfKind(Object.SpecOneofCase.Resource)
        where after.Agents.Of(next.Resource.Agent).UtilizationParameters.Count > 0
        let old = before.Find(next.SpecCase, next.Name())
        where old is not null && !old.Resource.Parameters.Equals(next.Resource.Parameters)
        let sized = WithNeeds(next, after)
        where !sized.Resource.Utilization.Equals(WithNeeds(old, after).Resource.Utilization)
        select sized;

    private static Object WithNeeds(Object resource, ClusterSnapshot snapshot)
    {
        var sized = resource.Clone();
        foreach (var (capacity, parameter) in snapshot.Agents.Of(resource.Resource.Agent).UtilizationParameters)
        {
            var parameters = resource.Resource.Parameters;
            var text = parameters.GetValueOrDefault(Defaults.NextStartPrefix + parameter)
                ?? parameters.GetValueOrDefault(parameter);
            if (AmountOf(text ?? "") is { } amount)
            {
                sized.Resource.Utilization.TryAdd(capacity, amount);
            }
        }

        return sized;
    }

    private static int? AmountOf(string text)
    {
        if (Amount().Match(text) is not { Success: true } match)
        {
            return null;
        }

        var shift = 10 * "MGT".IndexOf(match.Groups[2].Value, StringComparison.OrdinalIgnoreCase);
        return int.CreateSaturating(long.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) << shift);
    }

    [GeneratedRegex(@"^([0-9]{1,10})\s*(?:([MGTmgt])(?:i?B)?)?\z")]
    private static partial Regex Amount();
}
