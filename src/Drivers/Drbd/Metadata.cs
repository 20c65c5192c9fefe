using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Configuration;

namespace Microkernel.Drivers.Drbd;

/// <summary>DRBD's metadata on the disks of this node, which must not be in use.</summary>
internal sealed partial class Metadata(HostTool drbdadm, HostTool drbdmeta)
{
    /// <summary>Gives a disk that has none its metadata; one that holds data is refused.</summary>
    /// <exception cref="ResourceActionException">drbdadm refuses, with its words.</exception>
    public async Task CreateAsync(string resource, DrbdVolume volume, int? peersMax, CancellationToken deadline)
    {
        var name = $"{resource}/{volume.Number}";
        if (!await IsMissingAsync(name, deadline))
        {
            return;
        }

        // Without --force drbdadm refuses a disk that holds data; its questions get no answer, which is a no.
        string[] create = ["create-md", .. peersMax is null ? [] : new[] { $"--max-peers={peersMax}" }, name];
        var created = await drbdadm.TryRunAsync(deadline, create);
        if (created.ExitCode != 0)
        {
            throw drbdadm.Failure(created, create, Outcome.FailedHere);
        }
    }

    /// <summary>
    /// Takes the metadata of DRBD 8.4 over for DRBD 9, which finds none otherwise. The data stay, and what they are
    /// compared by.
    /// </summary>
    /// <exception cref="ResourceActionException">
    /// The disk was not in sync, which DRBD 9 would no longer know; the metadata has no room for as many peers as have
    /// a disk; or drbdadm refuses.
    /// </exception>
    public async Task ConvertAsync(string resource, DrbdVolume volume, int peers, CancellationToken deadline)
    {
        var name = $"{resource}/{volume.Number}";
        var nine = await DumpAsync(drbdadm, ["dump-md", name], deadline);
        if (!SaysNone(nine))
        {
            if (PeersMax().Match(nine.StandardOutput) is { Success: true } room)
            {
                RequireRoom(name, int.Parse(room.Groups["count"].ValueSpan, CultureInfo.InvariantCulture), peers);
            }

            return;
        }
        // The same question as for DRBD 8.4: "drbdmeta 0 v09 /dev/vdb internal dump-md".
        var question = (await drbdadm.RunAsync(deadline, "--dry-run", "dump-md", name)).Trim()
            .Split('\n')[^1].Split(' ')[1..];
        question[1] = "v08";
        var found = await DumpAsync(drbdmeta, question, deadline);
        if (SaysNone(found))
        {
            return;
        }

        if (found.ExitCode != 0 || !IsInSync(found.StandardOutput))
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"{name} has metadata of DRBD 8.4 and was not in sync, or not stopped, when it last ran: run it with the"
                + $" module 8.4 until it is, or, to copy all data from the peer again, drbdadm create-md {name} by hand");
        }

        // drbdmeta converts with one bitmap, whatever --max-peers says.
        RequireRoom(name, 1, peers);
        await DistrustIfOutdatedAsync(question[..^1], deadline);
        // It asks whether to convert, and here that is known to be what it finds.
        await drbdadm.RunAsync(deadline, "create-md", "--force", name);
    }

    /// <summary>
    /// Has a connected secondary of DRBD 8.4 fetch the blocks that a comparison has marked, by attaching its disk again
    /// as inconsistent. "invalidate" would mark all blocks, and after a disconnect DRBD would choose the direction.
    /// </summary>
    public async Task FetchMarkedBlocksAsync(string volume, CancellationToken deadline)
    {
        var disk = (await drbdadm.RunAsync(deadline, "--dry-run", "dump-md", volume)).Trim()
            .Split('\n')[^1].Split(' ')[1..^1];
        await drbdadm.RunAsync(deadline, "detach", volume);
        try
        {
            // The fifth field of the generation identifier is the flag "consistent".
            await drbdmeta.RunAsync(deadline, ["--force", .. disk, "set-gi", "::::0"]);
        }
        finally
        {
            await drbdadm.RunAsync(CancellationToken.None, "attach", volume);
        }
    }

    /// <summary>Returns whether the bitmap in a dump of DRBD 8.4's metadata marks no block.</summary>
    /// <remarks>The dump's own count is of no use: the kernel leaves garbage after the disk's last bit.</remarks>
    public static bool IsInSync(string dump)
    {
        const int SectorsPerWord = 64 * 8;
        var cleanWords = BitmapWords().Matches(dump.Split("\nbm {")[^1])
            .TakeWhile(run => run.Groups["word"].Value.All(digit => digit == '0'))
            .Sum(run => run.Groups["count"].Success ? CountOf(run) : 1);
        return Sectors().Match(dump) is { Success: true } size && cleanWords * SectorsPerWord >= CountOf(size);

        static long CountOf(Match match) => long.Parse(match.Groups["count"].ValueSpan, CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// More bitmaps take space from the end of the data, so they are never added without an operator.
    /// </summary>
    private static void RequireRoom(string name, int room, int peers)
    {
        if (room < peers)
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"the metadata of {name} has room for {room} peer with a disk, and {peers} are declared. Declare {room + 1} copies again."
                + $" Then, on one node at a time while another has all data: stop it, enlarge its disk if the metadata is internal, run"
                + $" drbdadm wipe-md {name} and drbdadm create-md --max-peers={peers} {name}, and let it synchronize");
        }
    }

    /// <summary>
    /// A primary of DRBD 9.3.3 begins no new data generation when a peer of 8.4 outdates itself and leaves. That copy
    /// would later pass for current without the writes that it has missed.
    /// </summary>
    private async Task DistrustIfOutdatedAsync(string[] disk, CancellationToken deadline)
    {
        if ((await drbdmeta.RunAsync(deadline, [.. disk, "dstate"])).StartsWith("Outdated", StringComparison.Ordinal))
        {
            await drbdmeta.RunAsync(deadline, ["--force", .. disk, "invalidate"]);
        }
    }

    /// <summary>
    /// The kernel leaves metadata "unclean" even after an orderly stop. Applying its activity log, as every attach
    /// does, marks blocks as out of sync only on a primary that has crashed.
    /// </summary>
    private static async Task<ToolResult> DumpAsync(HostTool tool, string[] dump, CancellationToken deadline)
    {
        var result = await tool.TryRunAsync(deadline, dump);
        if (!result.Output.Contains("please apply-al first", StringComparison.Ordinal))
        {
            return result;
        }

        await tool.RunAsync(deadline, [.. dump.Select(word => word == "dump-md" ? "apply-al" : word)]);
        return await tool.TryRunAsync(deadline, dump);
    }

    private async Task<bool> IsMissingAsync(string name, CancellationToken deadline) =>
        SaysNone(await drbdadm.TryRunAsync(deadline, "dump-md", name));

    private static bool SaysNone(ToolResult result) => result.ExitCode != 0
        && (result.Output + result.StandardOutput).Contains("No valid meta data", StringComparison.Ordinal);

    [GeneratedRegex("^max-peers (?<count>[0-9]+);", RegexOptions.Multiline)]
    private static partial Regex PeersMax();

    [GeneratedRegex("^la-size-sect (?<count>[0-9]+);", RegexOptions.Multiline)]
    private static partial Regex Sectors();

    [GeneratedRegex("((?<count>[0-9]+) times )?0x(?<word>[0-9A-F]{16});")]
    private static partial Regex BitmapWords();
}
