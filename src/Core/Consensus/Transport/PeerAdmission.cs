using Grpc.Core;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Transport;

/// <summary>
/// Decides who may speak to this member, on a link or a stream. A refusal is an <see cref="RpcException"/>.
/// </summary>
internal sealed class PeerAdmission(GrpcRaftTransport transport)
{
    public static RpcException Error(StatusCode code, string detail) => new(new Status(code, detail));

    public static RpcException NotRunning() => Error(StatusCode.Unavailable, "The member is not running.");

    public static void CheckSender(Message message, Hello hello)
    {
        if (message.From != hello.From || message.To != hello.To)
        {
            throw Error(
                StatusCode.PermissionDenied,
                $"A message from {message.From} to {message.To} on a link from {hello.From} to {hello.To}.");
        }
    }

    /// <summary>
    /// Checks what a sender says of itself. It is asked again for all that arrives: a connection may be older than this
    /// member's knowledge of who belongs to the cluster.
    /// </summary>
    /// <param name="hello">What it says.</param>
    /// <param name="maySpeakFor">Says whether its certificate is that of a member.</param>
    public IRaftReceiver Admit(Hello? hello, Func<ulong, bool> maySpeakFor)
    {
        var receiver = transport.Receiver ?? throw NotRunning();
        if (hello is null)
        {
            throw Error(StatusCode.InvalidArgument, "hello: missing.");
        }

        if (hello.ClusterId != receiver.ClusterId)
        {
            throw Error(
                StatusCode.PermissionDenied,
                $"hello.cluster_id: '{hello.ClusterId}'; this is a member of '{receiver.ClusterId}'.");
        }

        if (hello.To != receiver.MemberId)
        {
            throw Error(
                StatusCode.PermissionDenied, $"hello.to: {hello.To}; this is member {receiver.MemberId}.");
        }

        if (hello.From == receiver.MemberId)
        {
            throw Error(StatusCode.InvalidArgument, $"hello.from: {hello.From} is this member's own id.");
        }

        if (!maySpeakFor(hello.From))
        {
            throw Error(
                StatusCode.PermissionDenied, $"hello.from: {hello.From} is not who the caller's certificate names.");
        }

        return receiver.RefusalOf(hello.From, hello.StorageId) is { } refusal
            ? throw Error(StatusCode.FailedPrecondition, $"hello.storage_id: {refusal}")
            : receiver;
    }

    /// <summary>Notes a new link of a process, unless another one speaks for its member.</summary>
    public void Open(Hello hello)
    {
        if (!transport.Incarnations.TryOpen(hello.From, hello.Instance))
        {
            throw TurnAway(hello);
        }
    }

    /// <summary>Notes that a process was heard, unless another one speaks for its member.</summary>
    public void Hear(Hello hello)
    {
        if (!transport.Incarnations.TryHear(hello.From, hello.Instance))
        {
            throw TurnAway(hello);
        }
    }

    /// <summary>A copy stops for good; any other process tries again.</summary>
    private RpcException TurnAway(Hello hello) => transport.Incarnations.IsCopy(hello.From, hello.Instance)
        ? Copied(hello)
        : Error(StatusCode.Aborted, $"hello.instance: an earlier process of member {hello.From} is still connected.");

    private static RpcException Copied(Hello hello) => Error(
        StatusCode.FailedPrecondition,
        $"hello.instance: another process speaks for member {hello.From} now: two machines have the same identity, "
        + "one is a copy of the other; switch the copy off, empty its data directory and its certificates, and let it "
        + "join.");
}
