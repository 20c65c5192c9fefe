using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>What a host does next about a volume's first content.</summary>
internal enum CreationStep
{
    Wait,

    /// <summary>Records an attempt, declares both blank copies equal, and fills them.</summary>
    Begin,

    /// <summary>Records an attempt, declares this copy the one that counts, and fills it.</summary>
    BeginAlone,

    /// <summary>Fills it again after an interruption.</summary>
    Repeat,

    /// <summary>Records that it has its content, and lets it be used.</summary>
    Finish,

    /// <summary>It has had data, and both copies are blank now.</summary>
    ReportLoss,
}

/// <summary>Decides whether a volume may be filled, or used (ADR 0068). Pure.</summary>
internal static class CreationPolicy
{
    public const string Filled = "filled";

    /// <summary>Returns the host's note once the attempt with this id has written everything.</summary>
    public static string Completed(string attempt) => $"{attempt} completed";

    /// <summary>It is overwritten only if the store and the host agree that it has never been used.</summary>
    /// <param name="stored">In the store: nothing, the id of an attempt, or <see cref="Filled"/>.</param>
    /// <param name="noted">On this host's disk: nothing, or its last attempt.</param>
    /// <param name="state">What DRBD reported before those were read.</param>
    /// <param name="isSource">Whether this host is declared to fill it.</param>
    /// <param name="mayBeAlone">Whether it is declared to do so without the other copy.</param>
    public static CreationStep Next(
        string stored, string noted, DrbdState state, bool isSource, bool mayBeAlone = false) => state switch
        {
            { IsNewEverywhere: true } when stored == Filled => CreationStep.ReportLoss,
            { IsNewEverywhere: true } when isSource => CreationStep.Begin,
            { IsBlankAndAlone: true } when isSource && mayBeAlone && stored != Filled && !IsCompleted(noted) =>
                CreationStep.BeginAlone,
            { IsUpToDate: false } => CreationStep.Wait,
            // Version 0.2.0 stored nothing, and its copies became up to date only when they were filled.
            _ when stored is "" or Filled || noted == Completed(stored) => CreationStep.Finish,
            _ when noted == stored && (state.IsInSync || (mayBeAlone && state.Replications.All(one => one.IsBehind))) =>
                CreationStep.Repeat,
            _ => CreationStep.Wait,
        };

    private static bool IsCompleted(string noted) => noted.EndsWith(Completed(""), StringComparison.Ordinal);
}
