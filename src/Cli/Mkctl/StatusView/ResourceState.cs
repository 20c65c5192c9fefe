using Microkernel.Cli.Output;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>Names the state of a resource in one word.</summary>
internal static class ResourceState
{
    /// <summary>Returns the word, in the tone of how bad it is.</summary>
    public static Cell Of(ResourceStatus r, GetStatusResponse status)
    {
        if (IsOld(r, status))
        {
            return new Cell($"was {r.State.ToString().ToLowerInvariant()}", Tone.Warning);
        }

        var (word, tone) = r.State switch
        {
            RunState.Started => ("started", r.Instances.All(i => i.NotWatchedSince is null) ? Tone.Good : Tone.Warning),
            RunState.Stopped when r.Disabled => ("disabled", Tone.Faint),
            RunState.Stopped => ("stopped", Tone.Warning),
            RunState.Starting => ("starting", Tone.Warning),
            RunState.Stopping => ("stopping", Tone.Warning),
            RunState.Promoting => ("promoting", Tone.Warning),
            RunState.Demoting => ("demoting", Tone.Warning),
            RunState.Migrating => ("migrating", Tone.Warning),
            RunState.Failed => ("FAILED", Tone.Bad),
            RunState.Unclean => ("UNCLEAN", Tone.Bad),
            _ => ("unknown", Tone.Warning),
        };
        var cell = r.EffectiveAvailability() switch
        {
            Availability.Down => new Cell(r.State == RunState.Started ? "DOWN" : word, Tone.Bad),
            Availability.Stopped => new Cell(word, Tone.Faint),
            var verdict and not Availability.Available when r.State == RunState.Started =>
                new Cell(verdict.Word(), Tone.Warning),
            _ => new Cell(word, tone),
        };
        return r.Managed ? cell : new Cell($"{cell.Text}, unmanaged", cell.Tone == Tone.Bad ? Tone.Bad : Tone.Warning);
    }

    /// <summary>Whether it is only known how it stood: a node without quorum cannot ask the others.</summary>
    public static bool IsOld(ResourceStatus r, GetStatusResponse status) =>
        status is { Quorate: false, QuorumLost: not null } && r.Instances.Count > 0
            && r.Instances.All(i => i.NotWatchedSince is not null && i.Node != status.Node);
}
