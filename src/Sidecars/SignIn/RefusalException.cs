using Grpc.Core;

namespace Microkernel.SignIn;

/// <summary>Somebody is not let in.</summary>
/// <param name="code">As the protocol's error tables say.</param>
/// <param name="message">What they are told, who may be a stranger.</param>
/// <param name="reason">What the log says; it holds no secret.</param>
internal sealed class RefusalException(StatusCode code, string message, string reason) : Exception(message)
{
    public StatusCode Code => code;

    public string Reason => reason;
}
