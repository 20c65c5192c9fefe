using System.Collections.Concurrent;
using System.Net;
using System.Net.NetworkInformation;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.V1;
using Kind = Microkernel.V1.HostQuestion.Types.Kind;

namespace Microkernel.Drill.Hosts;

/// <summary>Answers what this host has. It only reads.</summary>
internal sealed class HostFacts(TimeProvider time)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>
    /// A look at a dead network file system never ends: each path costs one thread, not one for each drill.
    /// </summary>
    private readonly ConcurrentDictionary<HostQuestion, Lazy<Task<HostFact>>> _looks = new();

    /// <exception cref="RpcException">INVALID_ARGUMENT: it is malformed. FAILED_PRECONDITION: a tool of the host
    /// failed.</exception>
    public async Task<HostFact> FindAsync(HostQuestion question, CancellationToken ct)
    {
        try
        {
            return question.Kind switch
            {
                Kind.Path or Kind.Script when question.Name.StartsWith('/') => await PathAsync(question, ct),
                Kind.Unit => await UnitAsync(question.Name, ct),
                Kind.User => await UserAsync(question.Name, ct),
                Kind.Interface =>
                    Of(Array.Find(NetworkInterface.GetAllNetworkInterfaces(), one => one.Name == question.Name)),
                Kind.Address => Of(InterfaceFor(question.Name)),
                _ => throw new RpcException(new Status(
                    StatusCode.InvalidArgument,
                    $"questions: got {question.Kind} '{question.Name}', expected a kind, and for files an absolute path")),
            };
        }
        catch (Exception e) when (e is ResourceActionException or NetworkInformationException)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, e.Message));
        }
    }

    private async Task<HostFact> PathAsync(HostQuestion question, CancellationToken ct)
    {
        var look = _looks.GetOrAdd(question, _ => new Lazy<Task<HostFact>>(() => Task.Factory.StartNew(
            () => Look(question), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
        try
        {
            return await look.Value.WaitAsync(Patience, time, ct);
        }
        catch (TimeoutException)
        {
            return new HostFact { Type = "other", Defect = "is on a file system that does not answer" };
        }
    }

    private HostFact Look(HostQuestion question)
    {
        try
        {
            return question.Kind == Kind.Script ? Programs.OfScript(question.Name) : Files.Look(question.Name);
        }
        finally
        {
            _looks.TryRemove(question, out _);
        }
    }

    private static async Task<HostFact> UnitAsync(string unit, CancellationToken ct) =>
        Directory.Exists("/run/systemd/system")
            ? Programs.OfUnit(await new HostTool("systemctl", "systemd", Patience)
                .RunAsync(ct, "show", Programs.UnitProperties, "--", unit))
            : new HostFact();

    /// <summary>By getent(1), so that users of LDAP count.</summary>
    private static async Task<HostFact> UserAsync(string user, CancellationToken ct) => new()
    {
        Type = (await new HostTool("getent", "libc-bin", Patience).TryRunAsync(ct, "passwd", "--", user)).ExitCode == 0
            ? "user"
            : "",
    };

    /// <summary>The longest prefix wins. The address itself, where it is set, does not count.</summary>
    private static NetworkInterface? InterfaceFor(string text) => !IPAddress.TryParse(text, out var address) ? null : (
        from one in NetworkInterface.GetAllNetworkInterfaces()
        from own in one.GetIPProperties().UnicastAddresses
        where !own.Address.Equals(address) && IsNear(own, address)
        orderby own.PrefixLength descending
        select one).FirstOrDefault();

    private static bool IsNear(UnicastIPAddressInformation own, IPAddress address)
    {
        var (ours, theirs) = (own.Address.GetAddressBytes(), address.GetAddressBytes());
        return ours.Length == theirs.Length &&
            Enumerable.Range(0, own.PrefixLength)
                .All(bit => ((ours[bit / 8] ^ theirs[bit / 8]) & (0x80 >> (bit % 8))) == 0);
    }

    private static HostFact Of(NetworkInterface? found) => found is null ? new HostFact() : new HostFact
    {
        Type = "interface",
        Interface = found.Name,
        Defect = found.OperationalStatus is OperationalStatus.Up or OperationalStatus.Unknown ? "" : "has no link",
    };
}
