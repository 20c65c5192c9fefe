using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Api.Admitting;

/// <summary>A field that the previous release would ignore is declared only after the upgrade. Pure.</summary>
internal static class UpgradeRule
{
    public static Objection? Check(ClusterSnapshot before, ClusterSnapshot after) =>
        before.Reports.FirstOrDefault(report => JobVersions.IsPrevious(report.Value.Version)).Key is { } node
        && UsesOfNewFields(after).Except(UsesOfNewFields(before)).FirstOrDefault() is { } use
            ? new($"the version on {node} does not know {use}. Finish the upgrade first", IsRisk: false)
            : null;

    private static IEnumerable<string> UsesOfNewFields(ClusterSnapshot snapshot) =>
        snapshot.Objects.Values.Select(item => item switch
        {
            { File.OnChange: not OnChange.Unspecified } => $"onChange of {item.Title()}",
            { Resource.Check: not null } => $"the check of {item.Title()}",
            _ => null,
        }).OfType<string>();
}
