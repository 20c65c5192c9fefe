using System.Net;
using System.Net.Sockets;
using Microkernel.Arbiter.Protocol;

namespace Microkernel.Arbiter;

/// <summary>
/// The command line. It is read without System.CommandLine, which would take a tenth of the server's memory.
/// </summary>
internal sealed class Arguments
{
    private const string DirectoryDefault = "/var/lib/microkernel-arbiter";

    /// <exception cref="FormatException">An option is unknown, or its value is wrong.</exception>
    public Arguments(IEnumerable<string> line)
    {
        var rest = new Queue<string>(
            line.SelectMany(word => word.StartsWith("--", StringComparison.Ordinal) ? word.Split('=', 2) : [word]));
        while (rest.TryDequeue(out var word))
        {
            string Value() =>
                rest.TryDequeue(out var value) ? value : throw new FormatException($"{word}: expected a value");
            switch (word)
            {
                case "--directory":
                    Directory = Value();
                    break;
                case "--listen":
                    var text = Value();
                    Listen = IPEndPoint.TryParse(text, out var address) && address.Port != 0
                        ? address
                        : throw new FormatException(
                            $"--listen: '{text}': expected an address and a port, such as 0.0.0.0:{Wire.PortDefault}");
                    break;
                default:
                    Words.Add(word == "-h" ? "--help" : word);
                    break;
            }
        }
    }

    public static string Help => $"""
        Description:
          Decides which of two nodes continues alone, for any number of Microkernel clusters.
          Without a command, it runs the server.

        Usage:
          microkernel-arbiter [command] [options]

        Options:
          --directory <DIR>        Folder of its certificate and records; default {DirectoryDefault}. It must outlast a
                                   loss of power, and never be restored from a backup.
          --listen <ADDRESS:PORT>  Address to listen on; default: port {Wire.PortDefault} of all addresses.
          -h, --help               Show help and usage information
          --version                Show version information

        Commands:
          add <NAME>     Let a cluster use this arbiter; prints its key, once, and what to run there.
          remove <NAME>  Forget a cluster, with its key and record.
          list           Print the clusters, and when each last changed its record.
        """;

    public string Directory { get; } = DirectoryDefault;

    public IPEndPoint Listen { get; } = new(
        Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any, Wire.PortDefault);

    /// <summary>The command and what follows it.</summary>
    public List<string> Words { get; } = [];
}
