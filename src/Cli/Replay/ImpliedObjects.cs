using System.Xml.Linq;
using Microkernel.Import;
using Microkernel.Model;
using Microkernel.Replay.Status;
using Microkernel.V1;

namespace Microkernel.Replay;

/// <summary>Says in objects what Pacemaker has of its own: tickets, remote nodes, scores of nodes, and fence devices
/// that are resources.</summary>
internal sealed class ImpliedObjects
{
    private readonly List<V1.Object> _all;

    public ImpliedObjects(SavedConfiguration saved, XElement cib)
    {
        _all = [.. saved.Objects];
        Notes.AddRange(saved.Bundles.Select(
            b => $"bundle {b} is not planned: containers that the cluster makes are not known here"));
        AddRemoteNodes();

        // Those that a constraint only names were no members.
        Nodes = [.. _all.Where(o => o.Node is not null && o.Metadata.Annotations.ContainsKey("id"))];
        AddFenceDevices();
        AddNodeScores();
        foreach (var needs in saved.Tickets.Distinct().Where(t => !IsGranted(cib, t.Ticket)))
        {
            Ban($"ticket-{needs.Ticket}-is-not-granted", needs.Resource, "#uname", AttributeComparison.Defined, "",
                needs.IsForPromotion ? Role.Promoted : Role.Unspecified);
        }
    }

    /// <summary>Gets the objects of the configuration, and those that were added.</summary>
    public IReadOnlyList<V1.Object> All => _all;

    /// <summary>Gets the nodes in the order of the file, each with Pacemaker's own facts as annotations.</summary>
    public IReadOnlyList<V1.Object> Nodes { get; }

    /// <summary>Gets "remote" or "container" for each node that is reached by pacemaker_remote.</summary>
    public Dictionary<string, string> RemoteKinds { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets what is to be known of every plan, a sentence each.</summary>
    public List<string> Notes { get; } = [];

    public static bool IsFenceDevice(ResourceSpec spec) => spec.Agent.StartsWith("stonith:", StringComparison.Ordinal);

    private static bool IsGranted(XElement cib, string ticket) =>
        cib.Elements("status").Elements("tickets").Elements("ticket_state")
            .Any(t => t.Text("id") == ticket && CibXml.IsTrue(t.Text("granted")) && !CibXml.IsTrue(t.Text("standby")));

    private void AddRemoteNodes()
    {
        foreach (var resource in _all.FindAll(o => o.Resource is not null))
        {
            var guest = resource.Metadata.Labels.GetValueOrDefault("remote-node");
            var name = guest ?? (resource.Resource.Agent == "ocf:pacemaker:remote" ? resource.Name() : null);
            if (name is null || !RemoteKinds.TryAdd(name, guest is null ? "remote" : "container"))
            {
                continue;
            }

            if (_all.Find(o => o.Node is not null && o.Name() == name) is not { } node)
            {
                _all.Add(node = new V1.Object { Metadata = new ObjectMeta { Name = name }, Node = new NodeSpec() });
            }

            node.Metadata.Annotations["id"] = name;
            Notes.Add($"{name} is reached by pacemaker_remote: its connection is taken to work");
            KeepOnMembers(resource.Name());
        }
    }

    private void AddFenceDevices()
    {
        var devices = _all.FindAll(o => o.Resource is not null && IsFenceDevice(o.Resource));
        foreach (var (name, device) in devices.Select(d => (d.Name(), d.Resource)))
        {
            // A device cannot wait for the fencing that it is needed for.
            device.Requires = device.Requires == Requires.Unspecified ? Requires.Quorum : device.Requires;
            if (RemoteKinds.Count > 0)
            {
                KeepOnMembers(name);
            }
        }

        var cluster = _all.First(o => o.Cluster is not null);
        if (devices.Count == 0 && cluster.Cluster is not { HasFencingEnabled: true, FencingEnabled: false }
            && !CibXml.IsTrue(cluster.Metadata.Annotations.GetValueOrDefault("have-watchdog")))
        {
            (cluster.Cluster.Maintenance, cluster.Cluster.FencingEnabled) = (true, false);
            Notes.Add("there is no fence device and stonith-enabled is not false: "
                + "Pacemaker starts, stops and moves nothing then");
        }
    }

    // The attribute "score" of a node counts for everything that may run there.
    private void AddNodeScores()
    {
        var members = _all.SelectMany(o => o.Group?.Members ?? []).ToHashSet();
        var wholes = _all.FindAll(o => o.Group is not null || (o.Resource is not null && !members.Contains(o.Name())));
        foreach (var node in Nodes)
        {
            if (Scores.TryParse(node.Metadata.Annotations.GetValueOrDefault("score", ""), out var score) && score != 0)
            {
                wholes.ForEach(whole => Add(
                    $"score-of-{node.Name()}",
                    new LocationSpec { Resource = whole.Name(), Node = node.Name(), Score = score }));
            }
        }
    }

    private void KeepOnMembers(string resource) =>
        Ban("members-only", resource, "#kind", AttributeComparison.NotEqual, "cluster");

    private void Ban(
        string name, string resource, string attribute, AttributeComparison comparison, string value,
        Role role = default)
    {
        var test = new AttributeTest { Attribute = attribute, Comparison = comparison, Value = value };
        var when = new Rule { Terms = { new RuleTerm { Attribute = test } } };
        Add(name, new LocationSpec
        {
            Resource = resource,
            Rules = { new LocationRule { Score = Scores.MinusInfinity, Role = role, When = when } },
        });
    }

    private void Add(string name, LocationSpec location) =>
        _all.Add(
            new V1.Object { Metadata = new ObjectMeta { Name = $"{location.Resource}-{name}" }, Location = location });
}
