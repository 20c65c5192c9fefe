using Etcdserverpb;
using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Core.Configuration;
using Microkernel.Core.Hosting;
using Microkernel.Core.Rejoining;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Linux;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;
using Microkernel.Store.Backups;

namespace Microkernel.Core.Restoring;

/// <summary>Makes this node a member of a new cluster with a backup's contents. All checks come first.</summary>
internal sealed class Restoration(CoreOptions options, OpenedBackup backup, TextWriter output, TimeProvider time)
{
    /// <summary>What a file that is set aside gets added to its name, before the time.</summary>
    public const string Aside = ".before-restore-";

    private readonly string _suffix = $"{Aside}{time.GetUtcNow().ToUnixTimeMilliseconds()}";
    private readonly RestoredTrust _trust = new(options, backup.State, time);

    /// <summary>The members that the operator has named.</summary>
    public IReadOnlyList<ClusterMember> Members { get; init; } = [];

    /// <summary>The token that the operator has given.</summary>
    public string? Token { get; init; }

    /// <summary>The Cluster object as <c>mkctl maintenance on</c> leaves it.</summary>
    public static V1.Object InMaintenance(ClusterSnapshot snapshot)
    {
        var cluster = snapshot.OfKind(V1.Object.SpecOneofCase.Cluster).FirstOrDefault()?.Clone()
            ?? new V1.Object { Metadata = new() { Name = "cluster", Generation = 1 }, Cluster = new() };
        cluster.Cluster.Maintenance = true;
        cluster.Metadata.Holds.Remove("maintenance");
        cluster.Metadata.Holds.Add("maintenance");
        return cluster;
    }

    /// <summary>Writes a log where the operator has stopped the core, and moved its log aside.</summary>
    public void Write()
    {
        // The log's lock does not tell, because it was moved aside with the log.
        if (UnixSocket.IsServed(options.Socket))
        {
            throw new IOException(
                $"a core is still running on {options.Socket}. Run 'systemctl stop microkerneld' on every node, or "
                + "add --hold to have all steps done for you.");
        }

        var token = ChooseMembers();
        var keys = backup.NeededKeys(() => options.Pki);
        var isComplete = backup.Keys is not null;
        _trust.Check(mayIssue: isComplete);
        var state = backup.File;
        if (state.Leases > 0)
        {
            // An earlier version keeps the leases, and must not form a cluster with a node that has dropped them.
            state = state.ForNewHistory([]);
            token = RestoredMembers.Token($"{token} without leases", options.InitialCluster);
        }

        WriteLog(state, options.DataDirectory, token);
        WriteIdentity(keys, token, renews: isComplete);
        Report(state, token);
    }

    /// <summary>Replaces the old core's log with one whose cluster begins in maintenance.</summary>
    public async Task ReplaceAsync(OldCore core)
    {
        var chosen = ChooseMembers();
        var token = RestoredMembers.Token($"{chosen} {backup.File.Sha256} held", options.InitialCluster);
        var keys = backup.NeededKeys(() => options.Pki);
        _trust.Check(mayIssue: true);
        CheckReplaceable(token);
        var state = backup.File.ForNewHistory(Hold());
        var draft = Path.Combine(options.DataDirectory, $"{DataNames.RestoreDraft}{_suffix}");
        var lastState = Path.Combine(options.DataDirectory, $"{DataNames.StateBeforeRestore}{_suffix}.mkb");
        Directory.CreateDirectory(draft);
        try
        {
            var log = WriteLog(state, draft, token);
            await core.StopAsync(lastState);
            SetLogAside();
            WriteIdentity(keys, token, renews: true);
            ClusterToken.Write(options.DataDirectory, token);
            Directory.Move(log, options.LogDirectory);
        }
        finally
        {
            Directory.Delete(draft, recursive: true);
        }

        Report(state, token, lastState);
    }

    /// <summary>Puts the new cluster's members into the settings, and returns its token.</summary>
    private string ChooseMembers()
    {
        if (options.InitialCluster.Count == 0)
        {
            throw new CoreOptionsException("this host has not joined yet: give --node and --initial-cluster");
        }

        if (Token is not null && !ClusterToken.IsToken(Token))
        {
            throw new ArgumentException($"token: '{Token}': expected 1 to 64 letters, digits and dashes.");
        }

        var members = RestoredMembers.Of(
            options, Members, backup.File.Read(Tables.MemberList.Key, RestoredMembers.Nodes));
        options.InitialCluster = RestoredMembers.Renewed(members ?? options.InitialCluster);
        return Token ?? (members is null
            ? StoreRestore.TokenOf(backup.File)
            : RestoredMembers.Token(backup.File.Sha256, options.InitialCluster));
    }

    private void CheckReplaceable(string token)
    {
        if (options.ExternalStore is not null)
        {
            throw new ArgumentException("this node's state is in an external etcd: restore that with etcdctl.");
        }

        if (Rejoiner.HasLog(options) && ClusterToken.Read(options.DataDirectory) == token)
        {
            throw new IOException(
                "this node has been restored from this backup already. To continue, start its core and run "
                + "'mkctl resume'. To go back to the backup once more, give each node the same new --token.");
        }

        // The later of two histories is known by its terms, which begin with the time of the restore.
        if (backup.State.Leader?.Term >= StoreRestore.TermAt(time))
        {
            throw new IOException($"this host's clock shows {time.GetUtcNow():u}, which is before the backup: set it.");
        }
    }

    private List<RequestOp> Hold()
    {
        var cluster = InMaintenance(backup.State);
        cluster.Metadata.Revision = 0;
        List<RequestOp> changes = [Tables.Objects.Put(ObjectCodec.Key(cluster), cluster)];
        if (backup.State.Arbiter.Use != ArbiterUse.Unspecified)
        {
            changes.Add(Tables.Arbiter.Put(ArbiterPolicy.Step(backup.State.Arbiter, ArbiterUse.Unspecified)));
        }

        return changes;
    }

    private string WriteLog(BackupFile state, string directory, string token)
    {
        Directory.CreateDirectory(directory);
        var raft = RaftOptionsFactory.Options(options);
        raft.ClusterId = options.Cluster;
        raft.DataDirectory = Path.Combine(directory, Path.GetFileName(options.LogDirectory));
        StoreRestore.Write(state, raft, directory, token, time);
        return raft.DataDirectory;
    }

    private void SetLogAside()
    {
        if (!Directory.Exists(options.LogDirectory))
        {
            return;
        }

        if (ClusterToken.Read(options.DataDirectory) is { } former)
        {
            ClusterToken.Write(options.LogDirectory, former);
        }

        Directory.Move(options.LogDirectory, options.LogDirectory + _suffix);
    }

    private void WriteIdentity(List<DataKey> keys, string token, bool renews)
    {
        if (RestoredKeys.Install(options.Pki, keys, dropsNewer: renews, _suffix))
        {
            output.WriteLine("The backup's data key is in use again. Afterwards, repeat 'mkctl secret rotate-key'.");
        }

        if (renews)
        {
            _trust.Renew(new DataKeyRing(keys), _suffix);
        }

        if (renews && _trust.HasOtherAuthority)
        {
            output.WriteLine("The backup's CA is trusted again. Afterwards, repeat 'mkctl cert rotate-ca'.");
        }

        if (options.BootTokenFile.Length > 0 || File.Exists(MemberFile.PathIn(options.DataDirectory)))
        {
            MemberFile.Write(
                options.DataDirectory, options.Node, options.InitialCluster.Select(member => $"{member}"), token);
        }
    }

    private void Report(BackupFile state, string token, string? lastState = null)
    {
        output.WriteLine(
            $"{options.DataDirectory}: node {options.Node} of the new cluster {options.Cluster}#{token}, "
            + $"revision {backup.File.Revision}, {state.Keys} keys.");
        output.WriteLine($"Its members: {string.Join(", ", options.InitialCluster.Select(member => member.Name))}.");
        if (File.Exists(lastState))
        {
            output.WriteLine($"The state until now is saved in {lastState}.");
        }
    }
}
