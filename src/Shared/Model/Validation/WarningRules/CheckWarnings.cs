using Microkernel.Model.Agents;
using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>Warns of checks that cover fewer hosts, or get less time, than they appear to.</summary>
internal static class CheckWarnings
{
    public static IEnumerable<FieldWarning> Find(ObjectSet set)
    {
        var cluster = EffectiveCluster.Of(set.Of(SpecOneofCase.Cluster).FirstOrDefault()?.Cluster);
        foreach (var check in set.All.Where(one => HostCheck.Is(one.Resource)))
        {
            var spec = check.Resource;
            if (spec.Clone_ is null && set.GroupOf.GetValueOrDefault(check.Name())?.Group.Clone_ is null)
            {
                yield return check.Warning($"it watches only one host; add 'clone: {{}}' to run it on each");
            }

            var available = RecurringMonitor.Of(spec, promoted: false, cluster).Select(monitor => monitor.Timeout)
                .Append(spec.TimeoutOf(Operation.Start, cluster)).Min() / 2;
            if (TimeoutOf(spec) is { } wanted && wanted > available)
            {
                yield return check.Warning(
                    $"a run is cut off after {DurationText.Format(available)}, not"
                    + $" {DurationText.Format(wanted)}; give Start and Monitor in spec.operations twice that timeout");
            }
        }
    }

    private static TimeSpan? TimeoutOf(ResourceSpec check) => check.Parameters.TryGetValue("timeout", out var text)
        && Driver.AgentDuration.TryParse(text, out var time) ? time : null;
}
