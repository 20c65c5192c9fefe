using System.Globalization;

namespace Microkernel.Model;

/// <summary>A server as people write it: <c>HOST</c>, <c>HOST:PORT</c>, or an IPv6 address in brackets.</summary>
/// <param name="Host">Its name or address, without brackets.</param>
/// <param name="Port">Its port; null where none is given.</param>
public sealed record HostAndPort(string Host, int? Port)
{
    /// <summary>What a message says is expected.</summary>
    public const string Expected = "HOST or HOST:PORT, such as mail.example.org:587 or [fd00::1]:162";

    /// <summary>Reads it; null where it is none.</summary>
    public static HostAndPort? Parse(string text)
    {
        var colon = text.LastIndexOf(':');
        var hasPort = colon > text.LastIndexOf(']');
        var host = hasPort ? text[..colon] : text;
        var type = Uri.CheckHostName(host);
        if (type == UriHostNameType.Unknown || (type == UriHostNameType.IPv6) != host.StartsWith('['))
        {
            return null;
        }

        host = host.Trim('[', ']');
        return !hasPort ? new HostAndPort(host, null)
            : ushort.TryParse(text[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port)
                && port > 0
                ? new HostAndPort(host, port)
            : null;
    }
}
