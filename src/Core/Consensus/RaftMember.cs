using Google.Protobuf;
using Microkernel.Consensus.Hosting;
using Microkernel.Consensus.Storage;
using Microkernel.Consensus.Transport;
using Microkernel.Raft.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Consensus;

/// <summary>One member of a replicated state machine: Raft with its log on disk and its transport.</summary>
public sealed class RaftMember : IRaftMember, IAsyncDisposable
{
    private readonly MemberRuntime _runtime;
    private readonly RaftMemberOptions _options;
    private readonly TimeProvider _time;

    private RaftMember(MemberRuntime runtime, RaftMemberOptions options, TimeProvider time)
    {
        _runtime = runtime;
        _options = options;
        _time = time;
    }

    /// <inheritdoc/>
    public event Action<RaftStatus>? StatusChanged
    {
        add => _runtime.Status.Changed += value;
        remove => _runtime.Status.Changed -= value;
    }

    /// <inheritdoc/>
    public RaftStatus Status => _runtime.CurrentStatus;

    /// <summary>Ends when the member has stopped; faulted when a disk error, damage or a defect stopped it.</summary>
    public Task Completion => _runtime.Completion;

    /// <summary>
    /// Opens the data directory, restores the state machine from the newest snapshot, and takes part.
    /// </summary>
    /// <exception cref="ArgumentException">A setting is not valid.</exception>
    /// <exception cref="DamagedStorageException">The data directory is damaged.</exception>
    /// <exception cref="IOException">The data directory is in use, belongs to another member, or fails.</exception>
    public static async Task<RaftMember> StartAsync(
        RaftMemberOptions options,
        IStateMachine stateMachine,
        IRaftTransport transport,
        TimeProvider time,
        ILoggerFactory loggers,
        CancellationToken ct) =>
        await StartAsync(options, new DiskFileSystem(), stateMachine, transport, time, loggers, ct);

    internal static async Task<RaftMember> StartAsync(
        RaftMemberOptions options,
        IFileSystem files,
        IStateMachine stateMachine,
        IRaftTransport transport,
        TimeProvider time,
        ILoggerFactory loggers,
        CancellationToken ct)
    {
        RaftMemberOptionsValidator.Validate(options);
        ArgumentNullException.ThrowIfNull(stateMachine);
        ArgumentNullException.ThrowIfNull(transport);
        ArgumentNullException.ThrowIfNull(loggers);
        var runtime = await Task.Run(
            () => new MemberRuntime(options, files, stateMachine, transport, time, loggers), ct);
        runtime.Start();
        return new RaftMember(runtime, options, time);
    }

    /// <inheritdoc/>
    public Task<object?> ProposeAsync(ReadOnlyMemory<byte> command, CancellationToken ct)
    {
        if (command.Length > _options.MaxCommandBytes)
        {
            throw new ArgumentException(
                $"The command has {command.Length} bytes; at most {_options.MaxCommandBytes} are taken.",
                nameof(command));
        }

        return Propose(New(ByteString.CopyFrom(command.Span), null), ct);
    }

    /// <inheritdoc/>
    public async Task<ulong> ReadIndexAsync(CancellationToken ct)
    {
        var read = new PendingRead(Deadline());
        if (!_runtime.Post(batcher => batcher.Add(read)))
        {
            throw new RaftUnavailableException("The member has stopped.");
        }

        await using var registration = ct.Register(() => read.Completion.TrySetCanceled(ct));
        return await read.Completion.Task;
    }

    /// <inheritdoc/>
    public Task ChangeMembershipAsync(MembershipChange change, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(change);
        return Propose(New(null, change.Transition), ct);
    }

    /// <inheritdoc/>
    public void ReportSilent(ulong memberId) => _runtime.ReportSilent(memberId);

    /// <inheritdoc/>
    public Task TransferLeadershipAsync(ulong targetId, CancellationToken ct) =>
        _runtime.TransferLeadershipAsync(targetId, _options.RequestTimeout, ct);

    /// <inheritdoc/>
    public Task TakeOverAsync(ulong fencedId, FenceProof proof, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(proof);
        var takeover = new Takeover { SurvivorId = _options.Id, FencedId = fencedId, Proof = proof };
        return _runtime.TakeOverAsync(takeover, _options.RequestTimeout, ct);
    }

    /// <summary>Stops taking part and closes the files; a leader hands over first.</summary>
    public Task StopAsync(CancellationToken ct) => _runtime.StopAsync(ct);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        _runtime.Dispose();
    }

    /// <summary>Runs an action where the member does its work, which stands still meanwhile.</summary>
    internal void Hold(Action action) => _runtime.Post(_ => action());

    /// <summary>Stops without handing over, as if the process were killed.</summary>
    internal Task KillAsync() => _runtime.KillAsync();

    private long Deadline() =>
        _time.GetTimestamp() + (long)(_options.RequestTimeout.TotalSeconds * _time.TimestampFrequency);

    private PendingProposal New(ByteString? command, MembershipTransition? transition) =>
        new(command, transition, Deadline()) { Started = _time.GetTimestamp() };

    private async Task<object?> Propose(PendingProposal proposal, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        if (!_runtime.Propose(proposal))
        {
            throw new RaftUnavailableException("The member has stopped.");
        }

        await using var registration = ct.Register(
            static (waiting, token) => ((PendingProposal)waiting!).Cancel(token), proposal);
        return await proposal.Completion;
    }
}
