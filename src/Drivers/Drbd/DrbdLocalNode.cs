using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Verification;

namespace Microkernel.Drivers.Drbd;

/// <summary>Changes this node's side of a resource, by drbdadm(8) and drbdsetup(8).</summary>
/// <remarks>Each method throws <see cref="ResourceActionException"/> where they refuse, with their words.</remarks>
internal sealed class DrbdLocalNode(
    DrbdResource resource, DrbdModule module, SplitBrains splits, FenceHandler fencing, IEnumerable<string> secrets)
{
    private const int TriesMax = 20;

    /// <summary>
    /// What passes: a peer refuses while it changes itself, as when both sides are promoted at once; udev opens a disk
    /// to look at it.
    /// </summary>
    private static readonly string[] PassingTroubles = ["refused by peer node", "held open by someone"];

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    // To promote waits until the peer is fenced: the operation's own timeout ends it.
    private static readonly TimeSpan ToolTimeout = TimeSpan.FromHours(1);

    private readonly HostTool _drbdadm = new("drbdadm", "drbd-utils", ToolTimeout) { Secrets = secrets };

    private readonly HostTool _drbdsetup = new("drbdsetup", "drbd-utils", ToolTimeout) { Secrets = secrets };

    private readonly HostTool _drbdmeta = new("drbdmeta", "drbd-utils", ToolTimeout);

    private string Name => resource.Spec.Name;

    private DrbdHost Own => resource.Spec.Hosts.First(host => host.Node == resource.Node);

    /// <summary>Loads the module and writes the configuration.</summary>
    public async Task ConfigureAsync(string folder, CancellationToken deadline)
    {
        if (resource.Spec.Hosts.All(host => host.Node != resource.Node))
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"{resource.Node} has no side of {resource.Name}: on.{resource.Node}.address is not given");
        }

        await module.LoadAsync(deadline);
        if (resource.Spec.AsksCore && !File.Exists(fencing.Client))
        {
            throw new ResourceActionException(
                Outcome.FailedHere, $"{fencing.Client} is not there: DRBD has the cluster fence a lost peer by it");
        }

        // drbdadm reads what the module takes, whichever release of it is installed.
        var text = ConfigurationText.Of(resource.Spec, DrbdModule.IsNine, WriteHandlers(folder));
        await new ConfigurationFile(folder, _drbdadm).WriteAsync(Name, text, deadline);
    }

    /// <summary>Writes the scripts of the driver's handlers; returns the handlers by name.</summary>
    public Dictionary<string, string> WriteHandlers(string folder)
    {
        var scripts = new HandlerScripts(folder, Name);
        var own = resource.Spec.Sections["handlers"].GetValueOrDefault("split-brain");
        var handlers = new Dictionary<string, string>
        {
            ["split-brain"] = scripts.Write("split-brain", splits.HandlerOf(Name, own)),
        };
        // The kernel starts handlers without any open file, which no program expects; its log is where DRBD's words
        // are.
        if (resource.Spec.AsksCore)
        {
            handlers["fence-peer"] =
                $"exec </dev/null >/dev/kmsg 2>&1; {scripts.Write("fence-peer", fencing.ScriptOf(resource))}";
        }

        return handlers;
    }

    /// <summary>Makes the kernel's state that of the configuration, without interrupting what runs.</summary>
    public async Task BringUpAsync(CancellationToken deadline)
    {
        if (await module.LookAsync(Name, deadline) is null)
        {
            await PrepareDisksAsync(deadline);
        }

        string[] adjust = ["adjust", Name];
        if (await _drbdadm.OutlastAsync(deadline, adjust) is { ExitCode: not 0 } failed)
        {
            throw _drbdadm.Failure(failed, adjust);
        }
    }

    /// <summary>Gives DRBD the secret for its next connection, and can have it try a refused one again.</summary>
    public async Task RenewSecretAsync(string folder, string secret, bool connects, CancellationToken deadline)
    {
        if (await module.LookAsync(Name, deadline) is not { } state)
        {
            return;
        }

        await ConfigureAsync(folder, deadline);
        // DRBD 8.4 takes the options from the file when it connects.
        var isAlone = state.StandingAlone.Any();
        if (!isAlone || DrbdModule.IsNine)
        {
            await _drbdadm.RunAsync(deadline, "net-options", $"--shared-secret={secret}", Name);
        }

        if (connects && isAlone && splits.Find(Name, state).Count == 0)
        {
            await _drbdadm.RunAsync(deadline, "connect", Name);
        }
    }

    /// <summary>Ends it on this node; the configuration stays for operators.</summary>
    public async Task TakeDownAsync(CancellationToken deadline)
    {
        // By drbdsetup, which needs no configuration: this must work whatever has become of that.
        if (await module.LookAsync(Name, deadline) is not null)
        {
            await EndAsync(_drbdsetup, "down", deadline);
        }
    }

    /// <summary>Makes this node's side the one that is written to, judging by the last look.</summary>
    public async Task PromoteAsync(CancellationToken deadline)
    {
        if (resource.Last is { } last && resource.MayBeOld(last))
        {
            throw new ResourceActionException(
                $"{resource.Node} has not met a peer since its start: its data may be old");
        }

        if (resource.Last is { } state && resource.IsHeldBack(state))
        {
            throw new ResourceActionException(
                $"the copy on {resource.Node} differs from its peer's: see mkctl drbd repair --help");
        }

        await fencing.PromotingAsync(resource, () => BecomePrimaryAsync(deadline));
    }

    private async Task BecomePrimaryAsync(CancellationToken deadline)
    {
        string[] primary = ["primary", Name];
        var result = await PersistAsync(_drbdadm, primary, deadline);
        // DRBD 8.4 asks for the fencing of a primary that has just died with the last of its tries, and does not look
        // at the answer any more (drbd_set_role): by now the peer is known to be off, or is fenced now.
        if (result.Output.Contains("peer is not outdated", StringComparison.Ordinal))
        {
            result = await PersistAsync(_drbdadm, primary, deadline);
        }

        if (result.ExitCode != 0)
        {
            throw _drbdadm.Failure(result, primary);
        }
    }

    public Task DemoteAsync(CancellationToken deadline) => EndAsync(_drbdadm, "secondary", deadline);

    /// <summary>
    /// Makes this node's disk the one that counts, when no side has any data yet or the others are lost.
    /// </summary>
    public async Task DeclareNewestAsync(CancellationToken deadline)
    {
        await fencing.PromotingAsync(resource, () => _drbdadm.RunAsync(deadline, "primary", "--force", Name));
        await DemoteAsync(deadline);
    }

    /// <summary>
    /// Does what an operator has ordered (to verify, to resize, to resolve a split brain), or what news of peers asks
    /// for.
    /// </summary>
    public async Task ObeyAsync(ResourceOperation order, CancellationToken deadline)
    {
        switch (order.Meta.GetValueOrDefault("command"))
        {
            case "verify":
                await VerifyAsync(deadline);
                break;
            case "resize":
                await _drbdadm.RunAsync(deadline, "resize", Name);
                break;
            case "resolve":
                await ResolveAsync(order.Meta.GetValueOrDefault("keep", ""), order.Nodes, deadline);
                break;
            default:
                foreach (var peer in FencedPeers.In(order.Meta, order.Nodes, resource))
                {
                    await FencedPeers.CutAsync(Own, peer, deadline);
                    await AwaitReturnAsync(peer, deadline);
                }

                break;
        }
    }

    /// <summary>Two primaries that meet again before one is fenced may refuse each other, and stop listening.</summary>
    private async Task AwaitReturnAsync(DrbdHost peer, CancellationToken deadline)
    {
        var state = await module.LookAsync(Name, deadline);
        if (state?.StandingAlone.FirstOrDefault(one => resource.PeerName(one.Peer) == peer.Node) is { } connection)
        {
            await _drbdadm.TryRunAsync(deadline, "connect", resource.ConnectionName(connection));
        }
    }

    private async Task ResolveAsync(string keep, IEnumerable<NodeFacts> nodes, CancellationToken deadline)
    {
        if (resource.Spec.Hosts.All(host => host.Node != keep))
        {
            throw new AgentArgumentException("meta[\"keep\"]", $"{keep} has no side of {resource.Name}");
        }

        var state = await module.LookAsync(Name, deadline)
            ?? throw new ResourceActionException($"{resource.Name} does not run on {resource.Node}");
        if (keep == resource.Node)
        {
            await KeepAsync(state, nodes, deadline);
            return;
        }
        var kept = state.Connections.FirstOrDefault(peer => resource.PeerName(peer.Peer) == keep);
        if (kept is { IsConnected: false })
        {
            await GiveInAsync(state, kept, deadline);
        }

        // What a third node has is not decided by this: it takes the same side by itself.
        foreach (var connection in state.StandingAlone.Where(peer => peer != kept))
        {
            await _drbdadm.RunAsync(deadline, "connect", resource.ConnectionName(connection));
        }
    }

    /// <summary>Makes this node's data count, once it has been compared with every copy that can be reached.</summary>
    private async Task KeepAsync(DrbdState state, IEnumerable<NodeFacts> nodes, CancellationToken deadline)
    {
        if (resource.Volume is not null && state.IsBlankAndAlone)
        {
            throw new ResourceActionException(
                $"the copy of {resource.Name} on {resource.Node} is incomplete: only the other one has its data");
        }

        foreach (var connection in state.StandingAlone)
        {
            await _drbdadm.RunAsync(deadline, "connect", resource.ConnectionName(connection));
        }

        for (var tries = 1; resource.AwaitsPeer(state) && resource.UnmetCopies(state, nodes) is [_, ..] unmet; tries++)
        {
            if (tries == TriesMax)
            {
                throw new ResourceActionException(
                    $"{resource.Node} has not met {string.Join(", ", unmet)}, which is online and may have newer data: let"
                    + $" {resource.Name} run there and restore the network between them, or shut that node down; then try again");
            }

            await Task.Delay(Pause, deadline);
            state = await module.LookAsync(Name, deadline) ?? state;
        }
        if ((state.IsNewEverywhere && resource.Volume is null) || resource.AwaitsPeer(state))
        {
            fencing.NoteCopylessPeer(resource);
            await DeclareNewestAsync(deadline);
            resource.IsKept = true;
        }
    }

    private async Task GiveInAsync(DrbdState state, DrbdConnection kept, CancellationToken deadline)
    {
        if (state.IsPrimary)
        {
            throw new ResourceActionException(
                $"{resource.Name} is promoted on {resource.Node}, whose changes would be lost:"
                + " stop first what uses it there");
        }

        var name = resource.ConnectionName(kept);
        if (!kept.IsStandingAlone)
        {
            await _drbdadm.RunAsync(deadline, "disconnect", name);
        }

        await _drbdadm.RunAsync(deadline, "connect", "--discard-my-data", name);
    }

    /// <summary>Compares the disk of this node with that of each peer that has one.</summary>
    public async Task VerifyAsync(CancellationToken deadline)
    {
        var state = await module.LookAsync(Name, deadline)
            ?? throw new ResourceActionException($"{resource.Name} does not run on {resource.Node}");
        if (!state.Replications.Any(peer => peer.IsCurrent))
        {
            throw new ResourceActionException($"{resource.Node} is not connected to a complete copy to compare with");
        }

        var copies = state.Replications.Where(peer => !peer.IsClient).Select(peer => peer.Peer).ToHashSet();
        var connections = state.Connections.Where(peer => copies.Contains(peer.Peer)).Select(resource.ConnectionName);
        // By default DRBD continues where the last comparison ended, and drbdadm 8.4 does not pass --start on.
        var commands = await _drbdadm.RunAsync(deadline, ["--dry-run", "verify", .. connections]);
        foreach (var command in commands.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            string[] verify = [.. command.Trim().Split(' ')[1..], "--start=0"];
            var result = await _drbdsetup.TryRunAsync(deadline, verify);
            if (result.Output.Contains("Need a verify algorithm", StringComparison.Ordinal))
            {
                throw new ResourceActionException(
                    $"{resource.Name} has no algorithm to compare by: set net.verify-alg, for example to crc32c");
            }

            if (result.ExitCode != 0)
            {
                throw _drbdsetup.Failure(result, verify);
            }
        }
    }

    /// <summary>Has this node's copy overwritten with that of another node, unless it is the one to keep.</summary>
    public async Task RepairAsync(string keep, Finding finding, CancellationToken deadline)
    {
        var state = await module.LookAsync(Name, deadline)
            ?? throw new ResourceActionException($"{resource.Name} does not run on {resource.Node}");
        if (keep == resource.Node || (finding == Finding.None && !state.CopiesDiffer))
        {
            return;
        }

        if (FindingPolicy.AgainstOverwriting(resource, state, keep) is { } objection)
        {
            throw new ResourceActionException(objection);
        }

        // A power cut can have lost the marks of the comparison.
        if (DrbdModule.IsNine || !state.CopiesDiffer)
        {
            var kept = state.Connections.First(peer => resource.PeerName(peer.Peer) == keep);
            await _drbdadm.RunAsync(deadline, "invalidate", resource.ConnectionName(kept));
            return;
        }

        foreach (var differing in state.Replications.Where(peer => peer.OutOfSyncBytes > 0))
        {
            await new Metadata(_drbdadm, _drbdmeta).FetchMarkedBlocksAsync($"{Name}/{differing.Volume}", deadline);
        }
    }

    private async Task PrepareDisksAsync(CancellationToken deadline)
    {
        var metadata = new Metadata(_drbdadm, _drbdmeta);
        var copies = resource.Spec.PeersOf(resource.Node).Count(peer => peer.HasDisk);
        foreach (var volume in Own.Volumes.Where(volume => volume.HasDisk))
        {
            if (DrbdModule.IsNine)
            {
                await metadata.ConvertAsync(Name, volume, copies, deadline);
            }

            if (resource.Spec.MayCreateMetadata)
            {
                await metadata.CreateAsync(Name, volume, DrbdModule.IsNine ? resource.Spec.PeersMax : null, deadline);
            }
        }
    }

    private async Task EndAsync(HostTool tool, string command, CancellationToken deadline)
    {
        string[] arguments = [command, Name];
        var result = await PersistAsync(tool, arguments, deadline);
        if (result.ExitCode != 0)
        {
            throw tool.Failure(result, arguments);
        }
    }

    private static async Task<ToolResult> PersistAsync(HostTool tool, string[] arguments, CancellationToken deadline)
    {
        var result = await tool.TryRunAsync(deadline, arguments);
        for (var tries = 1; tries < TriesMax && PassingTroubles.Any(result.Output.Contains); tries++)
        {
            await Task.Delay(Pause, deadline);
            result = await tool.TryRunAsync(deadline, arguments);
        }
        return result;
    }
}
