using Microkernel.Driver;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Words the problems of this node's member. Pure.</summary>
internal sealed class MemberProblems(string resource, string node)
{
    private const string MakeRoom =
        "Enlarge that file system, or remove other files from it. Delete nothing in pg_wal.";

    /// <summary>The problem of a flaw that has lasted.</summary>
    public ResourceProblem? Of(MemberVerdict verdict, PatroniKeys keys)
    {
        if (verdict.Flaw is null || verdict.IsExcused)
        {
            return null;
        }

        if (verdict.Code == MemberVerdict.StaleCode)
        {
            return new(
                verdict.Code, $"{resource} has no primary, and this node is not promoted: {verdict.Flaw}.",
                WaysOut(keys))
            { IsCritical = true };
        }

        var leads = keys.Leader == node;
        var message = leads ? $"The primary of {resource} has a fault" : $"{resource} cannot fail over to this node";
        var remedy = verdict.Code == MemberVerdict.DiskCode ? MakeRoom
            : verdict.IsPause ? $"End the pause: patronictl -c /run/patroni/{resource}.yml resume"
            : $"Read Patroni's log on {node}: journalctl -u '*patroni*'";
        return new(verdict.Code, $"{message}: {verdict.Flaw}.", remedy) { IsCritical = leads };
    }

    /// <summary>What needs attention although the member works.</summary>
    public ResourceProblem? WarningOf(PatroniKeys keys)
    {
        if (keys.DiskOf(node) is "low" or "scarce" or "full")
        {
            return new(MemberVerdict.DiskCode, $"The disk with the data of {resource} is nearly full.", MakeRoom);
        }

        return keys.MistakeOf(node) is [_, ..] mistake
            ? new(
                MemberWatch.Code,
                $"Patroni keeps its earlier settings, because File/{resource}-patroni has a mistake: {mistake}.",
                $"Correct it: mkctl edit file {resource}-patroni")
            : null;
    }

    private string WaysOut(PatroniKeys keys)
    {
        if (keys.CopiesAreUnrelated)
        {
            return $"Rename the wrong data directory on its host, and run: mkctl restart {resource}-patroni";
        }

        var back = (keys.HostWithoutData, keys.CompleteCopies) switch
        {
            ({ } empty, _) => $"Put the data of {empty} back, and run: mkctl restart {resource}-patroni.",
            (_, [var last, ..]) when keys.Has(last) => $"Repair PostgreSQL on {last}, which loses nothing.",
            (_, [var last, ..]) => $"Bring {last} back, which loses nothing (if it is off: mkctl node power-on {last};"
                + $" in standby: mkctl unstandby {last}).",
            _ => "Bring the other hosts back, which loses nothing.",
        };
        return $"{back} Or give up the writes that {node} lacks: mkctl postgres accept-loss {resource} {node}";
    }
}
