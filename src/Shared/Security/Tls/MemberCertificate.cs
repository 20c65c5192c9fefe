namespace Microkernel.Security.Tls;

/// <summary>The certificate that a member of the cluster was last known to use.</summary>
/// <param name="Node">The member.</param>
/// <param name="Serial">Its serial number.</param>
/// <param name="NotBefore">From when it is valid; null where that is not known.</param>
public sealed record MemberCertificate(string Node, string Serial, DateTimeOffset? NotBefore);
