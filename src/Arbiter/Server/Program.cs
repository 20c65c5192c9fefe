using System.Net.Sockets;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Microkernel.Arbiter;

HostAuthorities.DoNotLoad();
try
{
    var arguments = new Arguments(args);
    var folder = new StateFolder(arguments.Directory);
    switch (arguments.Words)
    {
        case var words when words.Contains("--help"):
            Console.WriteLine(Arguments.Help);
            break;
        case ["--version"]:
            Console.WriteLine(typeof(Arguments).Assembly
                .GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion);
            break;
        case ["add", var cluster]:
            Add(folder, cluster);
            break;
        case ["remove", var cluster]:
            folder.Remove(cluster);
            break;
        case ["list"]:
            foreach (var (cluster, changed) in folder.List())
            {
                Console.WriteLine(changed is { } at ? $"{cluster}\t{at:u}" : $"{cluster}\tnever");
            }

            break;
        case []:
            await ServeAsync(folder, arguments);
            break;
        default:
            throw new FormatException(
                $"'{string.Join(' ', arguments.Words)}': expected add NAME, remove NAME, list, or nothing; see --help");
    }
    return 0;
}
catch (Exception e) when (e is IOException or UnauthorizedAccessException or SocketException or CryptographicException
    or FormatException)
{
    await Console.Error.WriteLineAsync(e.Message);
    return e is FormatException ? 2 : 1;
}

static void Add(StateFolder folder, string cluster)
{
    using var certificate = folder.Certificate();
    Console.WriteLine($"""
        On a node of the cluster, with the address of this machine and the names of both nodes:

          mkctl create fence-device tiebreaker arbiter server=ADDRESS --secret key --node NODE --node NODE \
            fingerprint={certificate.GetCertHashString(HashAlgorithmName.SHA256).ToLowerInvariant()}

        It asks for the key: {folder.Add(cluster)}
        """);
}

static async Task ServeAsync(StateFolder folder, Arguments arguments)
{
    using var end = new CancellationTokenSource();
    using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
    {
        signal.Cancel = true;
        end.Cancel();
    });
    using var server = new ArbiterServer(folder, arguments.Listen, Console.Error);
    await server.RunAsync(end.Token);
}
