using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>Puts the state of an array into the cluster's terms. Pure.</summary>
internal static class ArrayReport
{
    /// <param name="resource">Name of the resource.</param>
    /// <param name="spec">What is declared.</param>
    /// <param name="record">Null while it has not been read.</param>
    /// <param name="state">Null when the array does not run.</param>
    /// <param name="self">This node.</param>
    /// <param name="obstacle">What kept the last step from being done; null for nothing.</param>
    public static ResourceResult Of(
        string resource, ArraySpec spec, ArrayRecord? record, ArrayState? state, string self, string? obstacle)
    {
        if (state is null)
        {
            return new ResourceResult(Outcome.NotRunning, ResourceState.Stopped, $"{spec.Device} does not run");
        }

        if (record is null)
        {
            return state.Working.Count() < spec.Legs.Count - 1
                ? Failed($"{spec.Device} has too few legs left")
                : new ResourceResult(Outcome.Ok, ResourceState.Started);
        }

        if (record.Holder != self)
        {
            return Failed($"the store has no record that {self} runs {spec.Device}");
        }

        List<string> working = [.. state.Working.Select(one => record.Legs[one.Slot!.Value].Node).Order()];
        var missing = string.Join(", ", record.Legs.Select(leg => leg.Node).Except(working));
        if (working.Count < record.Needed())
        {
            return Failed($"{spec.Device} has too few legs left: those of {missing} are lost or not current");
        }

        // A leg counts once it is recorded: only then could another node start from it.
        var current = string.Join(' ', working.Intersect(record.CurrentNodes()));
        return new ResourceResult(Outcome.Ok, ResourceState.Started, missing.Length > 0 ? $"without {missing}" : "")
        {
            Attributes =
            [
                new() { Name = $"needs:{resource}", Value = $"{record.Generation} {record.Needed()} {current}" },
                new() { Name = $"progress:{resource}", Value = Progress(record, state) },
                ResourceProblem.Attribute(resource, ProblemOf(resource, state, missing, obstacle)),
            ],
        };
    }

    /// <summary>Returns what ends the reports of a node on which the array no longer runs.</summary>
    /// <param name="resource">Name of the resource.</param>
    /// <param name="mayMove">Whether it may start elsewhere next, and so still needs its legs.</param>
    public static IReadOnlyList<AttributeChange> Withdrawn(string resource, bool mayMove) =>
    [
        new() { Name = $"progress:{resource}" },
        ResourceProblem.Attribute(resource, null),
        .. mayMove ? Array.Empty<AttributeChange>() : [new AttributeChange { Name = $"needs:{resource}" }],
    ];

    private static ResourceProblem? ProblemOf(string resource, ArrayState state, string missing, string? obstacle)
    {
        const string Code = "MK-ARRAY-DEGRADED";
        if (state.Members.Any(one => one.IsBlocked) && obstacle is not null)
        {
            return new(
                Code, $"Writes to {resource} wait until the loss of a leg is recorded: {obstacle}.",
                "Restore the quorum; they continue then.")
            { IsCritical = true };
        }

        if (missing.Length == 0)
        {
            return null;
        }

        return state.Rebuilding is not null
            ? new(
                Code, $"{resource} has no redundancy until the leg of {missing} is rebuilt.",
                "Wait; 'mkctl status' shows the progress.")
            : new(
                Code, $"{resource} runs without the leg of {missing}{(obstacle is null ? "" : $": {obstacle}")}.",
                $"Bring {missing} and its disk back; the leg is then rebuilt. See 'mkctl md show {resource}'.");
    }

    private static ResourceResult Failed(string reason) => new(Outcome.Failed, ResourceState.Failed, reason);

    private static string Progress(ArrayRecord record, ArrayState state)
    {
        var activity = state.Rebuilding is { } member ? $"resync of {record.Legs[member.Slot!.Value].Node}"
            : state.SyncAction == "resync" ? "resync"
            : null;
        if (activity is null || state.Progress is not { TotalSectors: > 0 } progress)
        {
            return activity is null ? "" : $"0 {activity}";
        }

        // In whole minutes: each change is a write to the store.
        var minutes = progress.KibPerSecond > 0 ? (progress.RemainingBytes / 1024 / progress.KibPerSecond / 60) + 1 : 0;
        var left = minutes == 0 ? "" : minutes < 90 ? $", {minutes}m left" : $", {(minutes + 59) / 60}h left";
        return $"{100 * progress.DoneSectors / progress.TotalSectors} {activity}{left}";
    }
}
