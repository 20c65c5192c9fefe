using System.Diagnostics;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Lets the driver of a guest promote and demote a volume, through a hook script (ADR 0057).</summary>
internal sealed class GuestAccess(DrbdParts parts, DrbdResource resource)
{
    /// <summary>The first argument with which the hook runs this program.</summary>
    public const string Command = "volume-hook";

    /// <summary>DRBD gives a peer up after 4 s, or after 25 s if a driver of 0.4.0 has started the volume.</summary>
    private static readonly TimeSpan PeerTimeout = TimeSpan.FromSeconds(40);

    /// <summary>Whether a second primary may be allowed now.</summary>
    public bool IsShared => File.Exists(PathOf("shared"));

    /// <summary>Runs the hook's command; returns the exit code.</summary>
    public static async Task<int> RunAsync(DrbdParts parts, string node, string volume, string verb)
    {
        try
        {
            var parameters = StartedParameters.OfVolume(parts, volume).Read()
                ?? throw new ResourceActionException($"{volume} does not run on {node}");
            // Only the running driver knows on-mismatch, and it keeps the guest away by the promotion score.
            var spec = SpecReader.Read(parameters, volume, node) with { SuspectTakesOver = true };
            var resource = new DrbdResource(volume, node, spec);
            await new GuestAccess(parts, resource).ObeyAsync(verb, CancellationToken.None);
            return 0;
        }
        catch (ResourceActionException e)
        {
            await Console.Error.WriteLineAsync(e.Message);
            return 1;
        }
    }

    /// <summary>Only the destination of a migration needs a disk, so a guest can leave one that has failed.</summary>
    public static bool CanHandOver(DrbdState state) =>
        state.IsConnected && (state.IsPrimary ? state.Replications.Any(peer => peer.IsCurrent) : state.IsUpToDate);

    /// <summary>Writes the hook unless it names this program already, and a link to this host's copy.</summary>
    public void Offer(string disk)
    {
        if (new FileInfo(PathOf("copy")).LinkTarget is null)
        {
            TryLink(PathOf("copy"), disk);
        }

        string[] words =
        [
            ProgramReplacement.OwnPath, Command, parts.Client, parts.StateFolder, parts.DataFolder,
            resource.Node, resource.Name,
        ];
        var quoted = words.Select(word => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'");
        // A renamed copy of the packaged program knows only by this variable which driver it is.
        var script = $"MICROKERNEL_DRIVER=drbd exec {string.Join(' ', quoted)} \"$1\"\n";
        if (!File.Exists(PathOf("hook")) || File.ReadAllText(PathOf("hook")) != script)
        {
            WholeFile.Write(PathOf("hook"), script);
        }
    }

    /// <summary>Leaves the copy's obstacle for the guest's driver; empty for none.</summary>
    public void PassOn(string obstacle)
    {
        var path = PathOf("obstacle");
        try
        {
            if (!File.Exists(path) || File.ReadAllText(path) != obstacle)
            {
                WholeFile.Write(path, obstacle);
            }
        }
        catch (IOException)
        {
            // A full file system must not fail a monitor.
        }
    }

    public void Withdraw() => Array.ForEach(
        ["hook", "open", "shared", "guest", "obstacle", "copy", "copyless"], suffix => File.Delete(PathOf(suffix)));

    /// <summary>Forbids a second primary, even if the peer has allowed it: DRBD passes that setting on.</summary>
    public async Task ForbidSecondPrimaryAsync(CancellationToken deadline)
    {
        using var turn = await VolumeLock.TakeAsync(PathOf("lock"), deadline);
        await EndSharingAsync(deadline);
    }

    private static void TryLink(string path, string target)
    {
        try
        {
            File.CreateSymbolicLink(path, target);
        }
        catch (IOException)
        {
            // Only the backup of a stopped guest needs it, and the next monitor tries again.
        }
    }

    private async Task EndSharingAsync(CancellationToken deadline)
    {
        string[] forbid = ["net-options", "--allow-two-primaries=no", resource.Name];
        var result = await DrbdParts.Drbdadm.OutlastAsync(deadline, forbid);
        // DRBD 8.4 drops the options of a connection that stands alone, and takes them from the file when it connects.
        if (result.ExitCode != 0 && await parts.Module.LookAsync(resource.Name, deadline) is { } state
            && !state.Connections.All(peer => peer.IsStandingAlone))
        {
            throw DrbdParts.Drbdadm.Failure(result, forbid);
        }

        File.Delete(PathOf("shared"));
    }

    private async Task ObeyAsync(string verb, CancellationToken deadline)
    {
        using var turn = await VolumeLock.TakeAsync(PathOf("lock"), deadline);
        switch (verb)
        {
            case "open":
                await WaitForPeerAsync(deadline);
                // DRBD's refusal of a second primary is the last guard of a start, so no file is trusted here.
                await EndSharingAsync(deadline);
                await PromoteAsync(deadline);
                break;
            case "share":
                if (await parts.Module.LookAsync(resource.Name, deadline) is not { } state || !CanHandOver(state))
                {
                    throw new ResourceActionException(
                        $"the destination has no complete, connected copy of {resource.Name}");
                }

                await File.WriteAllTextAsync(PathOf("shared"), "", deadline);
                string[] allow = ["net-options", "--allow-two-primaries=yes", resource.Name];
                if (await DrbdParts.Drbdadm.OutlastAsync(deadline, allow) is { ExitCode: not 0 } failed)
                {
                    throw DrbdParts.Drbdadm.Failure(failed, allow);
                }

                await PromoteAsync(deadline);
                break;
            case "close":
                // What an operator has promoted by hand stays so.
                if (File.Exists(PathOf("open")))
                {
                    await parts.LocalNodeOf(resource).DemoteAsync(deadline);
                    File.Delete(PathOf("open"));
                }

                if (IsShared)
                {
                    await EndSharingAsync(deadline);
                }

                break;
            default:
                throw new ResourceActionException($"got \"{verb}\", expected open, share or close");
        }
    }

    /// <summary>After a fence, DRBD may still take the dead host for a primary, and would refuse a second.</summary>
    private async Task WaitForPeerAsync(CancellationToken deadline)
    {
        var begun = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(begun) < PeerTimeout
            && await parts.Module.LookAsync(resource.Name, deadline) is { IsPrimary: false } state
            && state.Connections.Any(peer => peer.PeerRole == "Primary"))
        {
            await Task.Delay(TimeSpan.FromSeconds(1), deadline);
        }
    }

    private async Task PromoteAsync(CancellationToken deadline)
    {
        if (File.Exists(PathOf("unfilled")))
        {
            throw new ResourceActionException($"{resource.Name} has not been filled yet");
        }

        resource.Last = await parts.Module.LookAsync(resource.Name, deadline);
        resource.Finding = parts.Records.FindingOf(resource.Name);
        resource.WasOutdated = parts.OutdatedRecordOf(resource.Name).Exists;
        new UseRecord(parts.DataFolder, resource.Name).Write();
        await File.WriteAllTextAsync(PathOf("open"), "", deadline);
        if (resource.Last is not { IsPrimary: true })
        {
            await parts.LocalNodeOf(resource).PromoteAsync(deadline);
        }
    }

    private string PathOf(string suffix) => Path.Combine(parts.StateFolder, $"{resource.Name}.{suffix}");
}
