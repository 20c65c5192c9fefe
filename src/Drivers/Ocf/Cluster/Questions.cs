using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Fetches the cluster's present state for the stand-ins, which are scripts and cannot call the core. A stand-in makes
/// a file in questions/, and reads the answer when that file is gone; ClusterTools/cluster.sh has the format.
/// </summary>
internal sealed class Questions : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(4);

    private readonly string _root;
    private readonly IDriverSession _session;
    private readonly ReportedAttributes _attributes;
    private readonly FileSystemWatcher _watcher;
    private GrpcChannel? _core;

    public Questions(string root, IDriverSession session, ReportedAttributes attributes)
    {
        _root = root;
        _session = session;
        _attributes = attributes;
        var folder = Directory.CreateDirectory(Path.Combine(root, "questions"));
        _watcher = new FileSystemWatcher(folder.FullName) { NotifyFilter = NotifyFilters.FileName };
        // The watcher raises one event at a time, so an older answer never replaces a newer one.
        _watcher.Created += (_, question) => Answer(Path.GetExtension(question.FullPath));
        _watcher.EnableRaisingEvents = true;
    }

    public void Dispose()
    {
        _watcher.Dispose();
        _core?.Dispose();
    }

    private void Answer(string kind)
    {
        try
        {
            var questions = Directory.GetFiles(_watcher.Path, "*" + kind);
            if (questions.Length > 0 && _session.IsActive)
            {
                WholeFile.Write(Path.Combine(_root, "answer" + kind), Fetch(withResources: kind == ".resources"));
                Array.ForEach(questions, File.Delete);
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            // The file system is full, or the driver ends. The stand-in gives up waiting.
        }
    }

    private string Fetch(bool withResources)
    {
        if (_session.CoreSocket.Length == 0)
        {
            return "";
        }

        _core ??= DriverSocketChannel.Open(_session.CoreSocket);
        try
        {
            var taken = _attributes.Taken;
            var facts = new FactsService.FactsServiceClient(_core).GetFacts(
                new() { Driver = "ocf", WithResources = withResources }, deadline: DateTime.UtcNow + Patience);
            // A core that has just started does not know what its predecessor has stored.
            facts.AttributesTaken = Math.Max(facts.AttributesTaken, taken);
            return string.Concat(LinesOf(facts).Where(line => !line.Contains('\n')).Select(line => line + '\n'));
        }
        catch (RpcException)
        {
            return "";
        }
    }

    private IEnumerable<string> LinesOf(GetFactsResponse facts) =>
    [
        $"taken {facts.AttributesTaken}",
        $"cluster self {_session.Node}",
        $"cluster cluster-name {_session.Cluster}",
        $"cluster quorum {(facts.Quorate ? 1 : 0)}",
        $"cluster maintenance-mode {Text(facts.Maintenance)}",
        $"cluster stonith-enabled {Text(facts.FencingEnabled)}",
        .. facts.Hosts.SelectMany(LinesOf),
        .. facts.Resources.SelectMany(LinesOf),
    ];

    private static IEnumerable<string> LinesOf(HostFacts host) =>
    [
        $"node {host.Name} {host.Id} {(host.Online ? "online" : host.Unclean ? "unclean" : "offline")}",
        $"attribute {host.Name} standby {(host.Standby ? "on" : "")}",
        $"attribute {host.Name} maintenance {(host.Maintenance ? "on" : "")}",
        .. host.Attributes.Select(pair => $"attribute {host.Name} {pair.Key} {pair.Value}"),
    ];

    private static IEnumerable<string> LinesOf(ResourceFacts resource) =>
    [
        $"resource {resource.Name} {resource.Agent}",
        .. resource.Meta.Select(pair => $"meta {resource.Name} {pair.Key} {pair.Value}"),
        .. resource.Parameters.Select(pair => $"parameter {resource.Name} {pair.Key} {pair.Value}"),
        .. resource.States.OrderBy(pair => pair.Key, StringComparer.Ordinal)
            .Select(pair => $"state {resource.Name} {pair.Key} {pair.Value}"),
    ];

    private static string Text(bool value) => value ? "true" : "false";
}
