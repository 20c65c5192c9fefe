using Google.Protobuf;
using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Consensus.Storage;
using Microkernel.Core.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Security.Certificates;
using Microkernel.Security.Sealing;
using Microkernel.V1;
using DataKey = Microkernel.Security.Sealing.DataKey;

namespace Microkernel.Core.Rejoining;

/// <summary>Gets a host that has no state a fresh member, before its core starts anything else.</summary>
internal sealed partial class Rejoiner(TimeProvider time, ILogger<Rejoiner> logger)
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromSeconds(1), CheckInterval = TimeSpan.FromSeconds(10);

    /// <summary>Whether the data directory belongs to a member.</summary>
    public static bool HasLog(CoreOptions options) =>
        File.Exists(Path.Combine(options.LogDirectory, DataNames.Identity));

    /// <summary>Whether the node has to ask the cluster for a member before it starts.</summary>
    /// <exception cref="CoreOptionsException">It could never start.</exception>
    public static bool IsNeeded(CoreOptions options)
    {
        if (options.ExternalStore is not null)
        {
            return false;
        }

        if (HasLog(options))
        {
            return options.InitialCluster.Count > 0 ? false : throw new CoreOptionsException(
                $"{MemberFile.PathIn(options.DataDirectory)} is gone: set node and initial-cluster, or empty data-dir");
        }

        var hasToken = options.BootTokenFile.Length > 0;
        if (hasToken && !IsInMemory(options) && options.DataDirectoryIsInMemory is null
            && VolatileStorage.Holds(options.Pki.Path))
        {
            throw new CoreOptionsException(
                $"pki-dir = '{options.Pki.Path}' is in memory and data-dir is not, so the next boot would find a log "
                + $"without keys: set pki-dir to {Path.Combine(options.DataDirectory, DataNames.Pki)}");
        }

        if (options.InitialCluster.Count == 0 || KnownMembers.Others(options).Count > 0
            || hasToken && !File.Exists(options.TlsFiles.Certificate))
        {
            return true;
        }

        return IsInMemory(options) && (options.InitialCluster.Count > 1 ? true : throw new CoreOptionsException(
            $"data-dir = '{options.DataDirectory}' is in memory, so this node never votes and cannot create a cluster: "
            + "put it on a disk, NFS or iSCSI; for a trial, set data-dir-in-memory to false"));
    }

    /// <summary>Asks until the host is let in, or has its state after all; returns the settings then.</summary>
    /// <param name="load">Reads the settings.</param>
    /// <param name="isSure">The others have refused the node, whatever its files say.</param>
    /// <param name="ct">Ends the wait.</param>
    public async Task<CoreOptions> RejoinAsync(Func<CoreOptions> load, bool isSure, CancellationToken ct)
    {
        using var key = new KeyRequest();
        var logged = "";

        // Meanwhile the directory may be mounted or restored, or mkctl may create the cluster here.
        for (var options = load(); isSure ? !HasLog(options) : IsNeeded(options); options = load())
        {
            var request = Request(options);
            request.CertificateRequest = ByteString.CopyFrom(key.Request);
            var answer = await new RejoinClient(options, time).AskAsync(request, ct);
            if (answer.Joined is not null)
            {
                Save(options, answer, key);
                options = load();
                LogRejoined(logger, answer.Node, options.Self.Id, request.InMemory ? "never votes" : "may vote");
                return options;
            }

            if (answer.Obstacle != logged)
            {
                LogWaiting(logger, options.DataDirectory, logged = answer.Obstacle);
            }

            await Task.Delay(AskInterval, time, ct);
        }

        return load();
    }

    /// <summary>
    /// Until a member has had a quorum, asks whether the node has rejoined without this directory, as while it was not
    /// mounted. Nobody calls a member that was replaced, so it would wait for ever.
    /// </summary>
    /// <exception cref="StateLostException">It has.</exception>
    public static async Task CheckAsync(
        CoreOptions options, Func<RaftStatus> status, TimeProvider time, CancellationToken ct)
    {
        using var timer = new PeriodicTimer(CheckInterval, time);
        while (await timer.WaitForNextTickAsync(ct) && !status().HasQuorum)
        {
            var request = Request(options);
            request.MemberId = options.Self.Id;
            if ((await new RejoinClient(options, time).AskAsync(request, ct)).Replaced)
            {
                throw new StateLostException($"{options.Node} has been a later member than {options.Self.Id} since");
            }
        }
    }

    /// <summary>Moves the log out of the way; nothing reads it again.</summary>
    public void SetAside(CoreOptions options, StateLostException cause)
    {
        var aside = $"{options.LogDirectory}.replaced";
        if (Directory.Exists(aside))
        {
            Directory.Delete(aside, recursive: true);
        }

        Directory.Move(options.LogDirectory, aside);
        LogSetAside(logger, aside, cause.Message);
    }

    private static bool IsInMemory(CoreOptions options) =>
        options.DataDirectoryIsInMemory ?? VolatileStorage.Holds(options.DataDirectory);

    private static RejoinRequest Request(CoreOptions options) =>
        new() { Node = options.Node, Port = (uint)options.Listen.Port, InMemory = IsInMemory(options) };

    private void Save(CoreOptions options, RejoinResponse answer, KeyRequest key)
    {
        var joined = answer.Joined;
        Directory.CreateDirectory(options.DataDirectory);
        if (joined.Certificate.Length > 0)
        {
            PemFiles.WritePublic(options.Pki.Authorities, joined.Authorities);
            DataKeyFile.Write(
                options.Pki.DataKeys, joined.DataKeys.Select(held => new DataKey(held.Id, held.Key.ToByteArray())));
            PemFiles.WritePrivate(options.Pki.Node, joined.Certificate + key.KeyPem + "\n");
        }

        CoreEpoch.Raise(options.DataDirectory, time, answer.CoreEpoch);
        MemberFile.Write(options.DataDirectory, answer.Node, joined.Members, joined.ClusterToken);
    }

    [LoggerMessage(1, LogLevel.Warning, "{Directory} holds no log; waiting to join the cluster: {Obstacle}",
        EventName = "WaitingToRejoin")]
    private static partial void LogWaiting(ILogger logger, string directory, string obstacle);

    [LoggerMessage(2, LogLevel.Information, "Joined as {Node}, member {Id}, which {Votes}", EventName = "Rejoined")]
    private static partial void LogRejoined(ILogger logger, string node, uint id, string votes);

    [LoggerMessage(3, LogLevel.Warning, "Moved the log to {Directory}: {Reason}", EventName = "LogSetAside")]
    private static partial void LogSetAside(ILogger logger, string directory, string reason);
}
