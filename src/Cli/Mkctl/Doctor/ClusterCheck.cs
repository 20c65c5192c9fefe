using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Doctor;

/// <summary>What only the running cluster can tell of its hosts.</summary>
internal static class ClusterCheck
{
    private static readonly TimeSpan ClockDifferenceMax = TimeSpan.FromSeconds(1);

    /// <summary>Looks at the fence devices and compares clocks.</summary>
    /// <param name="status">The cluster's answer; null where none came.</param>
    /// <param name="now">This host's time when it came.</param>
    public static IEnumerable<Finding> Look(GetStatusResponse? status, DateTimeOffset now)
    {
        if (status is null)
        {
            yield return Finding.Good("cluster", "No core answers, so fence devices were not checked.");
            yield break;
        }

        var difference = (status.Time.ToDateTimeOffset() - now).Duration();
        if (difference > ClockDifferenceMax)
        {
            yield return Finding.Warning(
                "clock", $"This host and {status.Node} are {difference.TotalSeconds:0.0} s apart.",
                "Synchronise both clocks with the same time servers, for example with chrony.");
        }

        if (status.FenceDevices.Count == 0)
        {
            yield return Finding.Critical(
                "fencing", "No fence device is declared, so a lost node's resources cannot be recovered.",
                "Declare FenceDevices and FencingLevels: docs/operator-guide/fencing.md.");
        }

        foreach (var device in status.FenceDevices)
        {
            yield return device switch
            {
                { Reason: "" } => Finding.Good(
                    "fencing",
                    $"{device.Name} ({device.Agent}) answered {AgeText.Since(device.LastAnswer, status.Time)} ago."),
                { Took: null } => Finding.Warning(
                    "fencing", $"{device.Name} has not been checked yet.",
                    "Look again once the cluster has had a quorum for a while."),
                _ => Finding.Critical(
                    "fencing", $"{device.Name} does not answer: {device.Reason}", "Fix it before it is needed."),
            };
        }
    }
}
