using System.Net.Security;
using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>How to reach an external etcd.</summary>
public sealed class EtcdStoreOptions
{
    /// <summary>
    /// Gets the members, `host`, `host:port` or URLs; at least one. The port is 2379 if none is given.
    /// </summary>
    public IList<string> Endpoints { get; } = [];

    /// <summary>Gets or sets the quota of an etcd that does not report it. Default 2 GiB, as in etcd.</summary>
    public long QuotaBytes { get; set; } = 2L << 30;

    /// <summary>Gets or sets how long a request may take; 100 milliseconds to 1 minute. Default 5 seconds.</summary>
    public TimeSpan RequestTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Gets or sets how long a member may take to answer before another one is asked as well; 10 milliseconds to
    /// 10 seconds. A member is left only when another one has answered meanwhile. Default 300 milliseconds.
    /// </summary>
    public TimeSpan Patience { get; set; } = TimeSpan.FromMilliseconds(300);

    /// <summary>
    /// Gets or sets how long a member that was left is asked last; 0 to 1 hour. Default 30 seconds.
    /// </summary>
    public TimeSpan Rest { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Gets or sets how long to wait before a broken watch is tried again; 10 milliseconds to 10 seconds.
    /// Default 200 milliseconds.
    /// </summary>
    public TimeSpan WatchRetryDelay { get; set; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Gets or sets how long a watch may be quiet before the member is asked whether it is still there, and how long
    /// the answer may take; 100 milliseconds to 1 minute. Default 1 second.
    /// </summary>
    public TimeSpan WatchSilence { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>Gets or sets the user of etcd's authentication; empty for none.</summary>
    public string User { get; set; } = "";

    /// <summary>Gets or sets the file with the password of <see cref="User"/>, read at each login.</summary>
    public string PasswordFile { get; set; } = "";

    /// <summary>Gets or sets certificates for endpoints with https. Default: the authorities of the system.</summary>
    public SslClientAuthenticationOptions? Tls { get; set; }

    /// <summary>
    /// Gets or sets whether a transaction of more than 128 operations is sent as several within one: still atomic, and
    /// within what etcd takes by default. Default: it is sent as it is.
    /// </summary>
    public bool NestsTransactions { get; set; }

    /// <summary>
    /// Gets or sets what says how to fix an error that etcd answered; it is added to the message. Default: nothing.
    /// </summary>
    public Func<Status, string?> Advice { get; set; } = _ => null;

    /// <summary>Reads a `etcd://host:port,host:port` address.</summary>
    /// <param name="address">The address.</param>
    /// <returns>The options.</returns>
    /// <exception cref="FormatException">It is not such an address; the message says what was expected.</exception>
    public static EtcdStoreOptions Parse(string address)
    {
        const string Scheme = "etcd://";
        ArgumentNullException.ThrowIfNull(address);
        if (!address.StartsWith(Scheme, StringComparison.Ordinal))
        {
            throw new FormatException("expected embedded or etcd://host[:port][,host[:port]...]");
        }

        var options = new EtcdStoreOptions();
        foreach (string endpoint in address[Scheme.Length..].TrimEnd('/').Split(','))
        {
            options.Endpoints.Add(EtcdEndpoint.Parse(endpoint));
        }

        return options;
    }
}
