namespace Microkernel.Linux;

/// <summary>Finds a Pacemaker on this host, however it was started.</summary>
public static class LocalPacemaker
{
    /// <summary>
    /// Whether it runs. Its sockets show that: the list of processes would also have those of containers.
    /// </summary>
    public static bool Runs => IsAmong(File.ReadLines("/proc/net/unix"));

    /// <summary>Whether it has a configuration here, and so would manage something if it were started.</summary>
    public static bool IsConfigured => File.Exists("/var/lib/pacemaker/cib/cib.xml");

    /// <summary>
    /// Whether lines of /proc/net/unix have the socket of its main daemon, or of its controller, which can outlive
    /// that. libqb makes them in /run, or abstract and padded with zeros, which the kernel prints as @.
    /// </summary>
    public static bool IsAmong(IEnumerable<string> sockets) => sockets
        .Select(line => line[(line.LastIndexOfAny([' ', '/']) + 1)..].Trim('@'))
        .Any(name => name is "pacemakerd" or "crmd");
}
