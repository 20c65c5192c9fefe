using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Applications;

/// <summary>Ties the result of a check to the run that it was made of. Pure.</summary>
internal static class CheckRuns
{
    /// <summary>Returns what the check of a started instance finds; null if it has none.</summary>
    public static CheckStatus? StatusOf(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
    {
        if (snapshot.DeclarationOf(at.Resource)?.Resource.Check is not { } check)
        {
            return null;
        }

        var report = snapshot.Reports.GetValueOrDefault(at.Node)?.Checks.GetValueOrDefault(at.Resource);
        return report?.Run == RunOf(check, record) ? report.Status : new CheckStatus();
    }

    /// <summary>Returns what the driver is to check.</summary>
    public static ApplicationCheck ForDriver(CheckSpec check, ResourceRecord record, DateTimeOffset now)
    {
        var (kind, target) = check switch
        {
            { HasUrl: true } => ("url", check.Url),
            { HasPort: true } => ("port", $"{check.Port}"),
            _ => ("command", check.Command),
        };
        var age = now - (record.Since?.ToDateTimeOffset() ?? now);
        var wanted = new ApplicationCheck
        {
            Run = RunOf(check, record),
            Agent = $"check:{kind}",
            Parameters = { [kind] = target },
            Interval = check.EffectiveInterval.ToDuration(),
            Timeout = check.EffectiveTimeout.ToDuration(),
            StartTimeout = (check.EffectiveStartTimeout - age.Duration()).ToDuration(),
            Restarts = check.EffectiveRestarts,
        };
        if (check.Host.Length > 0)
        {
            wanted.Parameters["host"] = check.Host;
        }

        return wanted;
    }

    /// <summary>
    /// Whether something that a resource may need does not serve, so that a restart would not help. An application's
    /// database is rarely declared as its dependency. What is disabled may stay so for good.
    /// </summary>
    public static bool AwaitsOther(ClusterSnapshot snapshot, GetStatusResponse status, string resource)
    {
        var needed = Reachable.From([resource], snapshot.DependenciesOf);
        return status.Transition is not null || status.Resources.Any(other => other.Name != resource
            && (needed.Contains(other.Name) || other.Promotable || other.Checked)
            && other.Verdict.Availability
                is not (Availability.Available or Availability.Degraded or Availability.Stopped));
    }

    /// <summary>Whether any resource has a check.</summary>
    public static bool AreDeclared(ClusterSnapshot snapshot) =>
        snapshot.OfKind(Kind.Resource).Any(one => one.Resource.Check is not null);

    /// <summary>A reload that has read changed Files begins a new run too.</summary>
    private static ulong RunOf(CheckSpec check, ResourceRecord record) => Fingerprints.Of(
        $"{record.StartSequence} {check.ToByteString().ToBase64()}",
        record.FileVersions.Values.Select(version => $"{version}"));
}
