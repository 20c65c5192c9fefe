using Google.Protobuf;
using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>Reads the quorum from the status, for a core that does not give this driver the facts.</summary>
internal static class QuorumQuestion
{
    // The generated client would bring all messages of the API into this program.
    private static readonly Method<byte[], byte[]> GetStatus = new(
        MethodType.Unary, "microkernel.v1.ClusterService", nameof(GetStatus), Bytes, Bytes);

    private static Marshaller<byte[]> Bytes => new(bytes => bytes, bytes => bytes);

    /// <summary>Whether the core confirms that it has a quorum.</summary>
    public static bool IsConfirmed(ChannelBase core, DateTime deadline)
    {
        try
        {
            return IsQuorate(core.CreateCallInvoker().BlockingUnaryCall(GetStatus, null, new(deadline: deadline), []));
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private static bool IsQuorate(byte[] status)
    {
        using var fields = new CodedInputStream(status);
        while (!fields.IsAtEnd)
        {
            if (WireFormat.GetTagFieldNumber(fields.ReadTag()) == GetStatusResponse.QuorateFieldNumber)
            {
                return fields.ReadBool();
            }

            fields.SkipLastField();
        }

        return false;
    }
}
