using System.Buffers;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Driver.V1;
using Microkernel.Kernel.ProcessGroups;

namespace Microkernel.Api.Services;

/// <summary>Serves process groups to the drivers of this node.</summary>
internal sealed class GroupServiceImpl(GroupMembers members, GroupStore groups) : GroupService.GroupServiceBase
{
    private const int NameMax = 128, DataMax = 4096, PayloadMax = 4096;

    private static readonly SearchValues<char> NameCharacters =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._:+@-");

    public override Task<JoinGroupResponse> JoinGroup(JoinGroupRequest request, ServerCallContext context)
    {
        CheckName("group", request.Group);
        CheckSize("data", request.Data, DataMax);
        return members.JoinAsync(request.Group, request.Data, context.CancellationToken);
    }

    public override async Task<LeaveGroupResponse> LeaveGroup(LeaveGroupRequest request, ServerCallContext context)
    {
        CheckName("group", request.Group);
        await members.LeaveAsync(request.Group, context.CancellationToken);
        return new LeaveGroupResponse();
    }

    public override async Task FollowGroup(
        FollowGroupRequest request, IServerStreamWriter<FollowGroupResponse> responseStream, ServerCallContext context)
    {
        CheckName("group", request.Group);
        await foreach (var happened in groups.FollowAsync(request.Group, request.After, context.CancellationToken))
        {
            await responseStream.SendAsync(new FollowGroupResponse { Event = happened }, context.CancellationToken);
        }
    }

    public override async Task<PassBarrierResponse> PassBarrier(PassBarrierRequest request, ServerCallContext context)
    {
        CheckName("group", request.Group);
        CheckName("barrier", request.Barrier);
        if (request.Epoch == 0)
        {
            throw Invalid("epoch", "0", "the epoch of a view, from 1 on");
        }

        await members.PassAsync(request.Group, request.Epoch, request.Barrier, context.CancellationToken);
        return new PassBarrierResponse();
    }

    public override async Task<SendToGroupResponse> SendToGroup(SendToGroupRequest request, ServerCallContext context)
    {
        CheckName("group", request.Group);
        if (request.Id.Length is 0 or > NameMax)
        {
            throw Invalid("id", $"{request.Id.Length} characters", $"1 to {NameMax}");
        }

        CheckSize("payload", request.Payload, PayloadMax);
        return new SendToGroupResponse
        {
            Sequence = await members.SendAsync(request.Group, request.Id, request.Payload, context.CancellationToken),
        };
    }

    private static void CheckName(string field, string name)
    {
        if (name.Length is 0 or > NameMax || name.AsSpan().ContainsAnyExcept(NameCharacters))
        {
            throw Invalid(field, $"'{name}'", $"1 to {NameMax} letters, digits and . _ : + @ -");
        }
    }

    private static void CheckSize(string field, ByteString value, int max)
    {
        if (value.Length > max)
        {
            throw Invalid(field, $"{value.Length} bytes", $"at most {max}");
        }
    }

    private static RpcException Invalid(string field, string got, string expected) =>
        CallErrors.Invalid($"{field}: got {got}, expected {expected}");
}
