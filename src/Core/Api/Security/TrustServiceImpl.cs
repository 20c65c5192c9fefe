using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;

namespace Microkernel.Api.Security;

/// <summary>Exchanges data keys and sessions with other nodes, and compares their histories.</summary>
internal sealed class TrustServiceImpl(
    DataKeyHolder holder, DataKeyRing ring, Sessions sessions, SupersededHosts superseded)
    : TrustService.TrustServiceBase
{
    public override Task<PutDataKeysResponse> PutDataKeys(PutDataKeysRequest request, ServerCallContext context)
    {
        if (request.Keys.Count == 0 || request.Keys.Any(key => key.Id == 0 || key.Key.Length != DataKey.Length))
        {
            throw CallErrors.Invalid($"keys: expected numbers above 0 and {DataKey.Length} bytes each");
        }

        try
        {
            holder.Replace([.. request.Keys.Select(key => new DataKey(key.Id, key.Key.ToByteArray()))]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new RpcException(new Status(StatusCode.Internal, $"the keys cannot be kept: {e.Message}"));
        }
        return Task.FromResult(new PutDataKeysResponse());
    }

    public override Task<GetDataKeysResponse> GetDataKeys(GetDataKeysRequest request, ServerCallContext context) =>
        Task.FromResult(new GetDataKeysResponse { Keys = { Messages(ring.Keys) } });

    public override Task<PutSessionsResponse> PutSessions(PutSessionsRequest request, ServerCallContext context)
    {
        sessions.TakeCopies(Caller.Of(context).Name, request.Sessions);
        sessions.Ended.Add(request.Ended);
        return Task.FromResult(new PutSessionsResponse());
    }

    public override Task<CompareHistoryResponse> CompareHistory(
        CompareHistoryRequest request, ServerCallContext context) =>
        Task.FromResult(superseded.Compare(request, Caller.Of(context)));

    /// <summary>Keys as messages.</summary>
    public static IEnumerable<V1.DataKey> Messages(IEnumerable<DataKey> keys) =>
        keys.Select(key => new V1.DataKey { Id = key.Id, Key = ByteString.CopyFrom(key.Bytes) });
}
