using Google.Protobuf.WellKnownTypes;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>Keeps the silence that the totem protocol tolerated: its token and consensus timeouts.</summary>
internal static class TotemTiming
{
    // The file has milliseconds; an hour is the most that heartbeatTimeout takes.
    private const int MillisecondsMax = 3_600_000;

    // Range of heartbeatInterval, and the least number of heartbeats in heartbeatTimeout.
    private static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(10);
    private const int BeatsMin = 3;

    /// <summary>With the defaults of corosync.conf(5) of corosync 3.1, which are the longest of all versions.</summary>
    public static void ImportCorosync(SourceElement totem, int nodes, ObjectDraft draft, ImportContext context)
    {
        var token = (ImportToken(totem, draft, context) ?? 3000)
            + Math.Max(0, nodes - 2) * (Read(totem, "token_coefficient", context) ?? 650);
        Tolerate(token + (Read(totem, "consensus", context) ?? token * 6 / 5), "corosync", draft);
    }

    /// <summary>With the defaults of cman, which derives the consensus timeout from the number of nodes.</summary>
    public static void ImportCman(SourceElement? totem, int nodes, ObjectDraft draft, ImportContext context)
    {
        var token = ImportToken(totem, draft, context) ?? 10_000;
        var consensus = nodes > 2 ? token + 2000 : Math.Clamp(token / 5, 200, 2000);
        Tolerate(token + (Read(totem, "consensus", context) ?? consensus), "cman", draft);
    }

    private static void Tolerate(long milliseconds, string program, ObjectDraft draft)
    {
        var spec = draft.Object.Cluster;
        var silence = TimeSpan.FromMilliseconds(Math.Min(milliseconds, MillisecondsMax));
        var grace = silence - (spec.HeartbeatTimeout?.ToTimeSpan() ?? TimeSpan.Zero);
        if (grace > TimeSpan.Zero)
        {
            spec.GracePeriod = Duration.FromTimeSpan(grace);
            draft.Comment(
                "spec.gracePeriod", $"{program} tolerated {DurationText.Format(silence)}: token and consensus");
        }
    }

    private static long? Read(SourceElement? totem, string name, ImportContext context)
    {
        if (totem?.Find(name) is not { } time || context.Number(time, 0, MillisecondsMax) is not { } milliseconds)
        {
            return null;
        }

        context.Say(ImportSeverity.Mapped, time, "part of gracePeriod");
        return milliseconds;
    }

    private static long? ImportToken(SourceElement? totem, ObjectDraft draft, ImportContext context)
    {
        var spec = draft.Object.Cluster;
        if (totem?.Find("token") is not { } token
            || context.Number(token, 1, MillisecondsMax) is not { } milliseconds)
        {
            return null;
        }

        var timeout = TimeSpan.FromMilliseconds(milliseconds);
        if (timeout < BeatsMin * Defaults.HeartbeatInterval)
        {
            var interval = TimeSpan.FromMilliseconds(Math.Max(IntervalMin.Milliseconds, milliseconds / BeatsMin));
            spec.HeartbeatInterval = Duration.FromTimeSpan(interval);
            timeout = TimeSpan.FromTicks(Math.Max(timeout.Ticks, (BeatsMin * interval).Ticks));
        }

        spec.HeartbeatTimeout = Duration.FromTimeSpan(timeout);
        draft.Comment("spec.heartbeatTimeout", $"was totem token={token.Value}");
        context.Say(
            ImportSeverity.ChangedMeaning,
            token,
            $"heartbeatTimeout {DurationText.Format(timeout)}: silence on every ring, not loss of a token; move it"
                + " into gracePeriod, and a host that is off fails over sooner",
            draft);
        return milliseconds;
    }
}
