using Grpc.Core;
using Microkernel.Security.Identities;
using Microkernel.Security.Tls;

namespace Microkernel.Api.Audit;

/// <summary>The identity at the other end of a connection.</summary>
/// <param name="Role">What they may do.</param>
/// <param name="Name">The name in the certificate or token, or the local user as <c>uid:0</c>.</param>
/// <param name="Serial">Serial number of the certificate; empty without one.</param>
/// <param name="Origin">Their address; <c>local</c> for this machine's socket.</param>
internal sealed record Caller(Role Role, string Name, string Serial, string Origin)
{
    /// <summary>
    /// Why the certificate that they showed does not count; <see cref="TlsRefusal.None"/> where it does, or is missing.
    /// </summary>
    public TlsRefusal Refusal { get; init; }

    /// <summary>The labels in the token of a resource-operator.</summary>
    public string Selector { get; init; } = "";

    /// <summary>Number of the token that they showed; empty without one.</summary>
    public string Token { get; init; } = "";

    /// <summary>Whether they may read the audit trail and what agents have printed.</summary>
    public bool ReadsAll => (Role & (Role.Admin | Role.Node)) != 0;

    /// <summary>A caller who showed nothing.</summary>
    public static Caller Stranger(string origin) => new(Role.None, "", "", origin);

    /// <summary>Whom a call comes from.</summary>
    public static Caller Of(ServerCallContext context) =>
        context.GetHttpContext().Features.Get<Caller>() ?? Stranger(context.Peer);
}
