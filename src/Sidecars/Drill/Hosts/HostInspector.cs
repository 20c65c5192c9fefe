using System.Collections.Concurrent;
using System.Net.NetworkInformation;
using Grpc.Core;
using Microkernel.Drill.Hosts.Network;
using Microkernel.Drill.Hosts.Paths;
using Microkernel.Drill.Hosts.Services;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts;

/// <summary>Answers what this host has. It starts no service.</summary>
/// <param name="ocfFolder">The state folder of the ocf driver.</param>
/// <param name="time">The clock.</param>
internal sealed class HostInspector(string ocfFolder, TimeProvider time)
{
    /// <summary>How long a tool of the host may take.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>
    /// A look at a dead network file system never ends: each path costs one thread, not one for each drill.
    /// </summary>
    private readonly ConcurrentDictionary<HostQuestion, Lazy<Task<HostFact>>> _looks = new();

    /// <summary>The paths that wait for their file system. Any other delay is a slow host, and no obstacle.</summary>
    private readonly ConcurrentDictionary<HostQuestion, bool> _unanswered = new();
    private readonly Binaries _binaries = new();

    public bool IsLooking => !_looks.IsEmpty;

    /// <exception cref="RpcException">INVALID_ARGUMENT: one is malformed. FAILED_PRECONDITION: a tool of the host
    /// failed.</exception>
    public async Task<List<HostFact>> FindAsync(IEnumerable<HostQuestion> questions, CancellationToken ct)
    {
        var accounts = new Accounts();
        var network = new NetworkFacts();
        var facts = new List<HostFact>();
        foreach (var question in questions)
        {
            var look = _looks.GetOrAdd(question, _ => new Lazy<Task<HostFact>>(() => Task.Factory.StartNew(
                () => Look(question, accounts, network), CancellationToken.None, TaskCreationOptions.LongRunning,
                TaskScheduler.Default)));
            try
            {
                facts.Add(await look.Value.WaitAsync(Patience * 1.2, time, ct));
            }
            catch (TimeoutException) when (_unanswered.ContainsKey(question))
            {
                facts.Add(new HostFact { Type = "other", Defect = "is on a file system that does not answer" });
            }
            catch (Exception e) when (e is ResourceActionException or NetworkInformationException or TimeoutException
                or IOException or UnauthorizedAccessException)
            {
                throw new RpcException(new Status(StatusCode.FailedPrecondition, $"{question.Name}: {e.Message}"));
            }
        }

        return facts;
    }

    /// <summary>Runs a tool of the host from the thread of a look, which may block.</summary>
    /// <exception cref="ResourceActionException">It is missing, or hangs.</exception>
    public static ToolResult Run(string tool, string package, params IReadOnlyList<string> arguments) =>
        new HostTool(tool, package, Patience).TryRunAsync(CancellationToken.None, arguments).GetAwaiter().GetResult();

    private HostFact LookAtPath(HostQuestion question, Accounts accounts, NetworkFacts network)
    {
        _unanswered[question] = true;
        Files.AwaitFileSystem(question.Name);
        _unanswered.TryRemove(question, out _);
        return new PathFacts(question, accounts.Find(question.User), _binaries, network, time).Look();
    }

    private HostFact Look(HostQuestion question, Accounts accounts, NetworkFacts network)
    {
        try
        {
            var name = question.Name;
            return question.Kind switch
            {
                Kind.Path or Kind.Script when name.StartsWith('/') => LookAtPath(question, accounts, network),
                Kind.Unit => Units.Look(name, network.Identity),
                Kind.User => Accounts.LookAtUser(name, time.GetUtcNow()),
                Kind.Group => Accounts.LookAtGroup(name),
                Kind.Interface => network.LookAtInterface(name),
                Kind.Address => network.LookAtAddress(name),
                Kind.Routes => network.LookAtRoutes(name),
                Kind.Port when SocketName.Parse(name) is { } port => network.LookAtPort(port, question),
                Kind.Peer when SocketName.Parse(name) is { } peer => network.LookAtPeer(peer),
                Kind.HostName => HostNames.Look(name, network.Identity),
                Kind.Service when question.Arguments.Count > 0 =>
                    new Footprint(accounts, network, time).Of(ServiceProcesses.Find(question, ocfFolder)),
                Kind.ConfigurationTest when ConfigurationTests.Knows(name) =>
                    ConfigurationTests.Run(question, accounts.Find(question.User)),
                Kind.PostgresData => PostgresData.Look(question.Arguments),
                Kind.PostgresHost => PostgresHost.Look(name, question.Arguments),
                Kind.Image when question.Arguments is ["podman" or "docker"] =>
                    ContainerImages.Look(name, question.Arguments[0]),
                Kind.ComposeProject => ContainerImages.LookAtProject(name),
                Kind.Memory => Footprint.AvailableMemory(),
                _ => throw new RpcException(new Status(
                    StatusCode.InvalidArgument,
                    $"questions: got {question.Kind} '{name}', expected a kind and a name of that kind, for files an absolute path")),
            };
        }
        finally
        {
            _looks.TryRemove(question, out _);
        }
    }
}
