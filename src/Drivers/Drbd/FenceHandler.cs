using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// The handler <c>fence-peer</c>, by which DRBD has the cluster see to it that a peer is not promoted with old data.
/// </summary>
/// <param name="client">Path of mkctl.</param>
/// <param name="folder">Folder of the files that the script looks for; gone at each boot.</param>
/// <param name="dataFolder">Folder of each <see cref="MirrorRecord"/>.</param>
internal sealed class FenceHandler(string client, string folder, string dataFolder)
{
    /// <summary>Path of mkctl.</summary>
    public string Client => client;

    /// <summary>Returns <c>src/Drivers/Drbd/fence-peer</c>, with what the driver knows of a resource.</summary>
    public string ScriptOf(DrbdResource resource)
    {
        using var script = new StreamReader(typeof(FenceHandler).Assembly.GetManifestResourceStream("fence-peer")!);
        return $"""
            {Choice([.. resource.Spec.PeersOf(resource.Node)])}
            mkctl='{client}' marks='{Path.Combine(folder, resource.Spec.Name)}'
            mirrored='{new MirrorRecord(dataFolder, resource.Spec.Name).Path}'
            node={resource.Node} reason='DRBD on {resource.Node} has lost it'
            set -- {resource.Name}
            {script.ReadToEnd()}
            """;
    }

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
            var isDiskless = peer.Any(volume => volume.PeerDisk is "Diskless" or "Failed");
            Note(resource, $"diskless.{resource.PeerName(peer.Key)}", isDiskless);
        }
    }

    /// <summary>Lets the script know whether a volume's peer lacks a copy, even while it tries to start one.</summary>
    public void NoteCopylessPeer(DrbdResource resource) => Note(resource, "copyless", resource.PeerHasNoCopy);

    /// <summary>With several peers DRBD says by its number which one is lost.</summary>
    private static string Choice(List<DrbdHost> peers) => peers is [var only]
        ? $"peer={only.Node}"
        : $"case $DRBD_PEER_NODE_ID in {string.Concat(peers.Select(peer => $"{peer.Id}) peer={peer.Node};; "))}*) exit 1;; esac";

    private void Note(DrbdResource resource, string fact, bool holds)
    {
        var mark = Path.Combine(folder, $"{resource.Spec.Name}.{fact}");
        if (holds)
        {
            Directory.CreateDirectory(folder);
            File.WriteAllText(mark, "");
        }
        else if (File.Exists(mark))
        {
            File.Delete(mark);
        }
    }

    private string PathOf(DrbdResource resource) => Path.Combine(folder, $"{resource.Spec.Name}.promoting");
}
