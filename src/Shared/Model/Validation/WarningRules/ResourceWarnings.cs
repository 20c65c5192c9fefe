using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>Warns of resources and groups that behave differently than they appear to.</summary>
internal static class ResourceWarnings
{
    public static IEnumerable<FieldWarning> Find(ObjectSet set)
    {
        foreach (var o in set.Of(SpecOneofCase.Cluster).Where(o => o.Cluster.Maintenance))
        {
            yield return o.Warning("maintenance is on: nothing is started, stopped or recovered");
        }

        foreach (var o in set.All)
        {
            foreach (var (path, name) in PlainParameters(o).Where(p => SecretWords.IsSecret(p.Name)))
            {
                yield return o.Warning(
                    $"{path}.{name} looks like a secret in plain sight; use a Secret and"
                    + " secretParameters");
            }
        }

        foreach (var group in set.Of(SpecOneofCase.Group))
        {
            foreach (var warning in OfGroup(set, group))
            {
                yield return warning;
            }
        }
    }

    private static IEnumerable<(string Path, string Name)> PlainParameters(V1.Object o) => o.SpecCase switch
    {
        SpecOneofCase.Resource => o.Resource.Parameters.Keys.Select(k => ("spec.parameters", k)),
        SpecOneofCase.FenceDevice => o.FenceDevice.Parameters.Keys.Select(k => ("spec.parameters", k)),
        SpecOneofCase.Alert => o.Alert.Script?.Parameters.Keys.Select(k => ("spec.script.parameters", k)) ?? [],
        SpecOneofCase.FencingLevel => o.FencingLevel.Devices.SelectMany(
            (d, i) => d.Parameters.Keys.Select(k => ($"spec.devices[{i}].parameters", k))),
        _ => [],
    };

    private static IEnumerable<FieldWarning> OfGroup(ObjectSet set, V1.Object group)
    {
        var members = group.Group.Members;
        for (var i = 0; i < members.Count - 1; i++)
        {
            if (IsStopped(members[i]) && !IsStopped(members[i + 1]) && group.Group.TargetRole != TargetRole.Stopped)
            {
                yield return group.Warning(
                    $"{members[i]} is declared stopped, so {members[i + 1]} and what follows"
                    + " never start");
                break;
            }
        }

        bool IsStopped(string name) =>
            set.Find(SpecOneofCase.Resource, name)?.Resource.TargetRole == TargetRole.Stopped;
    }
}
