using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Consensus;
using Microkernel.Core.Rejoining;
using Microkernel.Kernel.Configuration;
using Microkernel.Node.V1;
using Microkernel.Security.Certificates;
using Microkernel.Store.Backups;

namespace Microkernel.Core.Histories;

/// <inheritdoc cref="Supersession.CheckAsync"/>
internal delegate Task<string?> SupersessionCheck(
    IEnumerable<ClusterMember> members, ulong term, bool isActing, CancellationToken ct);

/// <summary>Asks other members whether a restore has superseded this node's log, and remembers it (ADR 0067).</summary>
internal sealed class Supersession(CoreOptions options, PeerDialer dialer, TimeProvider time)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3), Interval = TimeSpan.FromSeconds(3);

    private readonly string _token = ClusterToken.Read(options.DataDirectory) ?? "";

    /// <summary>The mark goes wherever the log is moved.</summary>
    private string Mark => Path.Combine(options.LogDirectory, DataNames.RestoredElsewhere);

    /// <summary>Throws if this log is superseded. A member that does not answer says nothing.</summary>
    /// <param name="members">Whom to ask.</param>
    /// <param name="term">This node's term; 0 while its log is empty.</param>
    /// <param name="isActing">A cluster at work gives way only to one that has formed.</param>
    /// <param name="ct">Ends it early.</param>
    /// <exception cref="HistoryEndedException">It is.</exception>
    /// <returns>A member of a restored cluster that has not formed; null if there is none.</returns>
    public async Task<string?> CheckAsync(
        IEnumerable<ClusterMember> members, ulong term, bool isActing, CancellationToken ct)
    {
        string? restored = null;
        var asked = members.Where(member => member.Name != options.Node && term > 0)
            .Select(async member => (member.Name, Answer: await AskAsync(member, term, ct)));
        await foreach (var answered in Task.WhenEach(asked))
        {
            var (node, answer) = await answered;
            if (answer.Formed)
            {
                PemFiles.WritePublic(Mark, $"{node}\n");
            }

            if (answer.Formed || (answer.Superseded && !isActing))
            {
                throw new HistoryEndedException(Reason(node));
            }

            restored = answer.Superseded ? node : restored;
        }

        return restored;
    }

    /// <summary>Returns when this node has a log without the mark. Until then the restored nodes hear of it.</summary>
    /// <returns>Whether it had to wait, after which the settings and keys may be new.</returns>
    public async Task<bool> WaitAsync(CancellationToken ct)
    {
        RenameEarlierMark();
        if (!File.Exists(Mark))
        {
            return false;
        }

        var reason = Reason((await File.ReadAllTextAsync(Mark, ct)).Trim());
        await Console.Error.WriteLineAsync(
            $"microkerneld: this host is superseded, and starts and fences nothing: {reason}. "
            + "See 'mkctl explain MK-SUPERSEDED'.", CancellationToken.None);
        // The wait has no bound, and must not hold up the host's boot.
        using var notice = new SystemdNotice();
        notice.Ready();
        var members = KnownMembers.Others(options).UnionBy(options.InitialCluster, member => member.Name).ToList();
        while (File.Exists(Mark) || !Rejoiner.HasLog(options))
        {
            await Task.WhenAll(members.Select(member => AskAsync(member, term: 1, ct)));
            await Task.Delay(Interval, time, ct);
        }

        return true;
    }

    /// <summary>
    /// Version 0.3.0 gave this mark the name of Raft's own. This one begins with a node's name, and Raft's with the
    /// tag of a field of <c>HardState</c>, none of which is a letter or a digit.
    /// </summary>
    private void RenameEarlierMark()
    {
        var earlier = Path.Combine(options.LogDirectory, DataNames.ToBeDropped);
        if (File.Exists(earlier) && File.ReadAllBytes(earlier) is [var first, ..]
            && char.IsAsciiLetterOrDigit((char)first))
        {
            File.Move(earlier, Mark, overwrite: true);
        }
    }

    private static string Reason(string node) =>
        $"the cluster was restored from a backup on {node}, and this node's log is from before that";

    private async Task<CompareHistoryResponse> AskAsync(ClusterMember member, ulong term, CancellationToken ct)
    {
        using var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectCallback = async (_, cancellation) => await dialer.ConnectAsync(member, cancellation),
        };
        using var channel = GrpcChannel.ForAddress(
            $"{dialer.Scheme}://localhost", new GrpcChannelOptions { HttpHandler = handler });
        try
        {
            return await new TrustService.TrustServiceClient(channel).CompareHistoryAsync(
                new CompareHistoryRequest { ClusterToken = _token, Term = term },
                deadline: (time.GetUtcNow() + CallTimeout).UtcDateTime, cancellationToken: ct);
        }
        catch (RpcException)
        {
            ct.ThrowIfCancellationRequested();
            return new CompareHistoryResponse();
        }
    }
}
