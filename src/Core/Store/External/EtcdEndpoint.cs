namespace Microkernel.Store.External;

/// <summary>Reads where a member of etcd is.</summary>
internal static class EtcdEndpoint
{
    /// <summary>etcd's port for clients.</summary>
    private const int DefaultPort = 2379;

    /// <summary>
    /// Returns scheme, host and port of `host`, `host:port`, `[address]:port` or a URL of the schemes http and https.
    /// </summary>
    /// <param name="text">One endpoint; without a port it is 2379, as for etcd's own tools.</param>
    /// <exception cref="FormatException">It is none; the message does not repeat it, since it may hold a
    /// password.</exception>
    public static string Parse(string text)
    {
        string url = text.Contains("://", StringComparison.Ordinal) ? text : Uri.UriSchemeHttp + "://" + text;
        if (!Uri.TryCreate(url, UriKind.Absolute, out var uri) || uri.Scheme is not ("http" or "https")
            || uri.Host.Length == 0 || uri.PathAndQuery != "/" || uri.Fragment.Length > 0)
        {
            throw new FormatException(
                "expected etcd://host[:port][,host[:port]...], or https://host[:port] for a host");
        }

        if (uri.UserInfo.Length > 0)
        {
            throw new FormatException(
                "an address without user and password: they go into store-user and store-password-file");
        }

        // Written out even where it is that of the scheme: 80 and 443 are ports like any other here.
        return $"{uri.Scheme}://{uri.Host}:{(HasPort(url) ? uri.Port : DefaultPort)}";
    }

    private static bool HasPort(string url)
    {
        string authority = url[(url.IndexOf("://", StringComparison.Ordinal) + 3)..].TrimEnd('/');
        return authority.LastIndexOf(':') > authority.LastIndexOf(']');
    }
}
