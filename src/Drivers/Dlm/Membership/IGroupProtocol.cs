using Google.Protobuf;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Dlm.Membership;

/// <summary>What exchanges messages with the other members of the group. It waits for nothing.</summary>
internal interface IGroupProtocol
{
    /// <summary>Takes the view that this node joined with; events before it may have been missed.</summary>
    void Begin(GroupView view);

    /// <summary>Takes the next event, this node's own messages included.</summary>
    void See(GroupEvent next);

    /// <summary>Does some work; false when none is left for now.</summary>
    bool Work();

    /// <summary>Takes the next message to send; null when there is none.</summary>
    ByteString? NextMessage();
}
