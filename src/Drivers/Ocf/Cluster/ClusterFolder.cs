using System.Globalization;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// The folders by which agents and the cluster know each other, as ClusterTools/cluster.sh describes them, and the
/// stand-ins for Pacemaker's tools that use them.
/// </summary>
internal sealed class ClusterFolder : IDisposable
{
    private const UnixFileMode OwnerOnly =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly string _facts;
    private readonly Questions _questions;

    /// <summary>Makes the folders where they are missing.</summary>
    /// <param name="root">Folder that is emptied when the host boots.</param>
    /// <param name="state">Takes what agents tell.</param>
    /// <param name="session">Knows this node's name.</param>
    public ClusterFolder(string root, IStatePublisher state, IDriverSession session)
    {
        if (!Path.IsPathRooted(root))
        {
            throw new ArgumentException($"--state-dir: got \"{root}\", expected an absolute path");
        }

        Root = root;
        _facts = Path.Combine(root, "facts");
        var told = Path.Combine(root, "told");
        // Agents run as this driver does: nobody else has anything to tell.
        Directory.CreateDirectory(root, OwnerOnly);
        Directory.CreateDirectory(_facts, OwnerOnly);
        Directory.CreateDirectory(told, OwnerOnly);
        Attributes = new ReportedAttributes(told, state, session);
        Copies = new AgentCopies(Path.Combine(root, "agents"));
        Programs = new ToolFolder(Path.Combine(root, "sbin"));
        _questions = new Questions(root, session, Attributes);
    }

    /// <summary>Folder of the stand-ins.</summary>
    public static string Tools { get; } = Path.Combine(AppContext.BaseDirectory, "ClusterTools");

    /// <summary>Path of the folders' parent.</summary>
    public string Root { get; }

    /// <summary>What agents tell of nodes.</summary>
    public ReportedAttributes Attributes { get; }

    /// <summary>Agents that cannot be run from where they are.</summary>
    public AgentCopies Copies { get; }

    /// <summary>The stand-ins together with the host's other programs.</summary>
    public ToolFolder Programs { get; }

    /// <summary>Path of what the cluster knew when a resource's last operation began.</summary>
    public string FactsOf(string resource) => Path.Combine(_facts, Uri.EscapeDataString(resource));

    /// <summary>Puts down what the cluster knew when an operation began, for its agent to ask.</summary>
    public void Write(ResourceOperation operation)
    {
        try
        {
            var (path, text) = (FactsOf(operation.Resource), Format(operation));
            if (!File.Exists(path) || !File.ReadAllBytes(path).SequenceEqual(Encoding.UTF8.GetBytes(text)))
            {
                WholeFile.Write(path, text);
            }
        }
        catch (IOException) when (
            operation.Action is ResourceAction.Monitor or ResourceAction.Stop or ResourceAction.Demote)
        {
            // A full file system must not stop a healthy service, or fail a stop, for which the host would be fenced.
        }
    }

    private string Format(ResourceOperation operation)
    {
        var taken = Attributes.Settle(operation.Nodes);
        var text = new StringBuilder($"taken {taken}\n");
        foreach (var node in operation.Nodes)
        {
            text.Append($"node {node.Name} {node.Id} {(node.Online ? "online" : "offline")} {NameOf(node.State)}\n");
            foreach (var (name, value) in node.Attributes)
            {
                if (!value.Contains('\n', StringComparison.Ordinal))
                {
                    text.Append($"attribute {node.Name} {name} {value}\n");
                }
            }
        }
        return text.ToString();
    }

    /// <summary>
    /// Whether a resource's agent wants it off this node ("crm_resource --ban"); forgotten when it has stopped here.
    /// </summary>
    public bool IsBanned(string resource) => File.Exists(FactsOf(resource) + ".banned");

    /// <summary>The resource has stopped: the cluster knows by now why.</summary>
    public void ForgetBan(string resource) => File.Delete(FactsOf(resource) + ".banned");

    /// <summary>What a resource needs of a node, as its agent said ("crm_resource --utilization").</summary>
    public IReadOnlyDictionary<string, int> NeedsOf(string resource)
    {
        var folder = FactsOf(resource) + ".needs";
        var needs = new Dictionary<string, int>();
        foreach (var path in Directory.Exists(folder) ? Directory.GetFiles(folder) : [])
        {
            if (int.TryParse(
                File.ReadAllText(path), NumberStyles.Integer, CultureInfo.InvariantCulture, out var amount))
            {
                needs[Path.GetFileName(path)] = amount;
            }
        }

        return needs;
    }

    public void Dispose()
    {
        _questions.Dispose();
        Attributes.Dispose();
    }

    private static string NameOf(ResourceState state) => state switch
    {
        ResourceState.Started => "Started",
        ResourceState.Promoted => "Promoted",
        ResourceState.Failed => "Failed",
        ResourceState.Stopped => "Stopped",
        _ => "Unknown",
    };
}
