namespace Microkernel.Consensus.Transport.Links;

/// <summary>Makes links secure. Both methods block, and may use only the stream's synchronous calls.</summary>
public interface ILinkSecurity
{
    /// <summary>Secures a connection that this member made to a host.</summary>
    /// <exception cref="System.Security.Authentication.AuthenticationException">The other end is no member.</exception>
    SecuredLink Dial(Stream connection, string host);

    /// <summary>Secures a connection that somebody made to this member.</summary>
    /// <exception cref="System.Security.Authentication.AuthenticationException">The other end is no member.</exception>
    SecuredLink Accept(Stream connection);
}

/// <summary>A connection whose other end is known.</summary>
/// <param name="Stream">What is read and written.</param>
/// <param name="MaySpeakFor">Says whether the other end may still speak for a member; asked for each frame.</param>
public sealed record SecuredLink(Stream Stream, Func<ulong, bool> MaySpeakFor);
