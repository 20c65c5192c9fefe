using Microkernel.Cli.Output;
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
        return r.Managed ? new Cell(word, tone) : new Cell($"{word}, unmanaged", Tone.Warning);
    }

    /// <summary>Whether it is only known how it stood: a node without quorum cannot ask the others.</summary>
    public static bool IsOld(ResourceStatus r, GetStatusResponse status) =>
        status is { Quorate: false, QuorumLost: not null } && r.Instances.Count > 0
            && r.Instances.All(i => i.NotWatchedSince is not null && i.Node != status.Node);
}
