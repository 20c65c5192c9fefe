using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Store.Backups;

namespace Microkernel.Core.Hosting;

/// <summary>Builds Raft's options from the core's settings.</summary>
internal static class RaftOptionsFactory
{
    /// <summary>
    /// Puts the token of the settings into a data directory that has no log yet, as a restore does with its own.
    /// </summary>
    public static void TakeToken(CoreOptions options)
    {
        var log = options.LogDirectory;
        if (options.ClusterToken.Length == 0
            || (Directory.Exists(log) && Directory.EnumerateFileSystemEntries(log).Any()))
        {
            return;
        }

        Directory.CreateDirectory(options.DataDirectory);
        ClusterToken.Write(options.DataDirectory, options.ClusterToken);
    }

    public static RaftMemberOptions Options(CoreOptions options, Action? threadStarted = null)
    {
        var raft = new RaftMemberOptions
        {
            ClusterId = ClusterToken.ClusterId(options.Cluster, options.DataDirectory),
            Id = options.Self.Id,
            JoinExistingCluster = options.JoinsExisting,
            DataDirectory = options.LogDirectory,
            TickInterval = options.RaftTick,
            HeartbeatTicks = (int)(options.RaftHeartbeat / options.RaftTick),
            ElectionTicks = (int)Math.Ceiling(options.RaftElection / options.RaftTick),
            ElectionTicksMax = (int)Math.Ceiling(options.RaftElectionMax / options.RaftTick),
            ThreadStarted = threadStarted,
        };
        foreach (var member in options.InitialCluster)
        {
            raft.Peers.Add(new RaftPeer(member.Id, member.Name, member.Addresses, member.IsWitness));
        }

        return raft;
    }
}
