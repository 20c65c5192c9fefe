using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Kernel.Configuration;
using Microkernel.Security.Certificates;

namespace Microkernel.Core.Rejoining;

/// <summary>
/// Keeps the members beside the node's keys, outside of the log. Without them the first node of a cluster, whose
/// settings name only itself, would take an empty data directory for the start of a new cluster.
/// </summary>
internal sealed class KnownMembers(CoreOptions options)
{
    private readonly Lock _lock = new();
    private IReadOnlyList<RaftPeer>? _seen;

    /// <summary>The other members that this node last knew; none before it has been a member.</summary>
    /// <exception cref="CoreOptionsException">The file holds something else.</exception>
    public static IReadOnlyList<ClusterMember> Others(CoreOptions options)
    {
        try
        {
            return File.Exists(options.Pki.Members)
                ? [.. File.ReadLines(options.Pki.Members).Select(ClusterMember.Parse)
                    .Where(member => member.Name != options.Node)]
                : [];
        }
        catch (FormatException e)
        {
            throw new CoreOptionsException($"{options.Pki.Members}: {e.Message}");
        }
    }

    /// <summary>Writes the members when they have changed; not those that it passes while it catches up.</summary>
    public void Follow(RaftStatus status)
    {
        lock (_lock)
        {
            if (options.Insecure || ReferenceEquals(_seen, status.Members)
                || status.Members.All(peer => peer.Id != status.Id))
            {
                return;
            }

            _seen = status.Members;
            var text = string.Concat(status.Members
                .Where(peer => peer.Name.Length > 0 && peer.Addresses.Count > 0 && peer.Id <= uint.MaxValue)
                .Select(peer => $"{new ClusterMember(peer.Name, (uint)peer.Id, peer.Addresses, peer.IsWitness)}\n"));
            try
            {
                if (Directory.Exists(options.Pki.Path)
                    && (!File.Exists(options.Pki.Members) || File.ReadAllText(options.Pki.Members) != text))
                {
                    PemFiles.WritePublic(options.Pki.Members, text);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // Keys may be mounted read-only. Such a node learns of its loss when the others refuse it.
            }
        }
    }
}
