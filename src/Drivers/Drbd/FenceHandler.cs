using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// The handler <c>fence-peer</c>, by which DRBD has the cluster see to it that a peer is not promoted with old data.
/// </summary>
/// <remarks>
/// A peer that the cluster has stopped needs no fencing: like one that was powered off, it starts as Consistent, and is
/// not promoted until it has met this node. That is asked for a promotion, and about a peer without a disk, which
/// cannot outdate itself. Any other peer that a running primary loses was not stopped, whatever the cluster has
/// recorded: one that leaves a primary in order outdates itself, and no handler runs.
/// </remarks>
/// <param name="client">Path of mkctl.</param>
/// <param name="folder">Folder of the files that the script looks for; gone at each boot.</param>
internal sealed class FenceHandler(string client, string folder)
{
    /// <summary>Path of mkctl.</summary>
    public string Client => client;

    /// <summary>Returns the script of a node.</summary>
    /// <remarks>
    /// Exit code 7: the peer is surely off; 4: it is off or stopped; 1: nobody knows, and I/O waits on. No exit code of
    /// mkctl's own gets to DRBD; its 2 is that of a version without --unless-stopped.
    /// </remarks>
    public string ScriptOf(DrbdResource resource) => $$"""
        {{Choice([.. resource.Spec.PeersOf(resource.Node)])}}
        fence() { {{client}} fence "$peer" --yes --reason 'DRBD on {{resource.Node}} has lost it' "$@"; }
        if [ -e {{PathOf(resource)}} ]; then
            fence --unless-stopped {{resource.Name}} && exit 4
            [ $? = 2 ] || exit 1
        elif [ -e {{DisklessMark(resource, "\"$peer\"")}} ]; then
            fence --unless-stopped {{resource.Name}} && exit 4
        fi
        fence && exit 7
        exit 1
        """;

    /// <summary>Runs what promotes a resource, and lets the script know meanwhile.</summary>
    public async Task PromotingAsync(DrbdResource resource, Func<Task> promote)
    {
        Directory.CreateDirectory(folder);
        await File.WriteAllTextAsync(PathOf(resource), "");
        try
        {
            await promote();
        }
        finally
        {
            File.Delete(PathOf(resource));
        }
    }

    /// <summary>Lets the script know which peers have lost a disk. DRBD forgets that with the connection.</summary>
    public void NoteDisklessPeers(DrbdResource resource, DrbdState state)
    {
        foreach (var peer in state.Replications.Where(one => one.PeerDisk != "DUnknown").GroupBy(one => one.Peer))
        {
            var mark = DisklessMark(resource, resource.PeerName(peer.Key));
            if (peer.Any(volume => volume.PeerDisk is "Diskless" or "Failed"))
            {
                Directory.CreateDirectory(folder);
                File.WriteAllText(mark, "");
            }
            else if (File.Exists(mark))
            {
                File.Delete(mark);
            }
        }
    }

    /// <summary>With several peers DRBD says by its number which one is lost.</summary>
    private static string Choice(List<DrbdHost> peers) => peers is [var only]
        ? $"peer={only.Node}"
        : $"case $DRBD_PEER_NODE_ID in {string.Concat(peers.Select(peer => $"{peer.Id}) peer={peer.Node};; "))}*) exit 1;; esac";

    private string DisklessMark(DrbdResource resource, string peer) =>
        Path.Combine(folder, $"{resource.Spec.Name}.diskless.{peer}");

    private string PathOf(DrbdResource resource) => Path.Combine(folder, $"{resource.Spec.Name}.promoting");
}
