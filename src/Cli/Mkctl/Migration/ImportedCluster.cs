using System.Security.Cryptography;
using System.Text;
using Microkernel.Cli.Bootstrap;
using Microkernel.Import;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Cli.Migration;

/// <summary>Pacemaker's configuration as objects, fitted to the cluster that was founded beside it. Pure.</summary>
internal sealed class ImportedCluster
{
    /// <summary>Imports the CIB and corosync.conf.</summary>
    public ImportedCluster(PacemakerState theirs, ImportOptions options)
    {
        Result = Import(theirs, options);
        Objects = ObjectsOf(Result, theirs);
        var replaces = options.FenceAgents.Count + options.ResourceAgents.Count > 0;
        Digest = DigestOf(replaces ? ObjectsOf(Import(theirs, new ImportOptions()), theirs) : Objects);
    }

    /// <summary>Gets the import with its report.</summary>
    public ImportResult Result { get; }

    /// <summary>Gets the objects.</summary>
    public IReadOnlyList<Object> Objects { get; }

    /// <summary>
    /// Gets what changes with Pacemaker's configuration, and not with its state, its secrets or the options.
    /// </summary>
    public string Digest { get; }

    /// <summary>Tells whether this configuration is the one that was declared.</summary>
    public bool IsDeclaredIn(IEnumerable<Object> declared) =>
        MigrationMarks.ClusterOf(declared).Metadata.Annotations.GetValueOrDefault(MigrationMarks.Digest) == Digest;

    /// <summary>Returns what to declare for it.</summary>
    public IReadOnlyList<Object> FitTo(IReadOnlyList<Object> declared) =>
    [
        .. Objects.Select(one => one.SpecCase switch
        {
            Object.SpecOneofCase.Cluster => FitCluster(one.Cluster, MigrationMarks.ClusterOf(declared)),
            Object.SpecOneofCase.Node => FitNode(one, declared),
            Object.SpecOneofCase.Ring => FitRing(one, declared),
            _ => Marked(one),
        }).OfType<Object>().Select(WithPacemakersHolds),
    ];

    /// <summary>Returns what an earlier import has declared and Pacemaker no longer has. Rings stay.</summary>
    public IReadOnlyList<Object> GoneOf(IEnumerable<Object> declared)
    {
        var titles = Objects.Select(one => one.Title()).ToHashSet();
        return [.. declared.Where(one => one.Metadata.Annotations.ContainsKey(MigrationMarks.Imported)
            && !titles.Contains(one.Title()))];
    }

    /// <summary>Returns a declared object, a Node with the permanent attributes that Pacemaker has now.</summary>
    public Object WithAttributes(Object declared)
    {
        var next = declared.Clone();
        next.Node?.Attributes.MergeFrom(
            Objects.FirstOrDefault(one => one.Title() == declared.Title())?.Node.Attributes ?? []);
        return next;
    }

    /// <summary>A shadow mirrors Pacemaker, so it ends the holds that Pacemaker does not have.</summary>
    private static Object WithPacemakersHolds(Object one)
    {
        var next = one.Clone();
        next.Metadata.EndedHolds.Add(Holds.Unset(one).Except(["maintenance", "leave"]));
        return next;
    }

    private static ImportResult Import(PacemakerState theirs, ImportOptions options)
    {
        (string Name, string Text)[] files =
            [("cib.xml", theirs.Cib), ("corosync.conf", theirs.Corosync), ("hosts", theirs.Hosts)];
        return Importer.Import(
            [.. files.Where(file => file.Text.Length > 0)
                .Select(file => new ImportInput(file.Name, file.Name, Encoding.UTF8.GetBytes(file.Text + "\n")))],
            options);
    }

    private static List<Object> ObjectsOf(ImportResult result, PacemakerState theirs)
    {
        var objects = result.Objects.Select(one => one.Clone()).ToList();
        objects.ForEach(one => one.Cluster?.Maintenance = false);
        // `crm node standby NODE reboot` leaves it among the state, which an import does not read.
        foreach (var standby in theirs.Attributes.Where(
            one => one is { Name: "standby", Value: "true" or "on" or "yes" or "1" }))
        {
            objects.Find(one => one.Node is not null && one.Name() == standby.Node)?.Node.Standby = true;
        }

        return objects;
    }

    private static string DigestOf(IEnumerable<Object> objects)
    {
        var texts = objects.Where(one => one.Secret is null).Select(one => one.Clone()).Select(one =>
        {
            one.Node?.Attributes.Clear();
            return $"{one.Title()} {ManifestWriter.ToJson(one.Spec()!)}";
        });
        return Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(texts.Order(StringComparer.Ordinal)))))[..16];
    }

    private static Object Marked(Object imported)
    {
        var marked = imported.Clone();
        marked.Metadata.Annotations[MigrationMarks.Imported] = "pacemaker";
        return marked;
    }

    /// <summary>
    /// A network that has a ring keeps it. Another gets one on the same port, which is not corosync's.
    /// </summary>
    private static Object? FitRing(Object imported, IReadOnlyList<Object> declared)
    {
        var rings = declared.Select(one => one.Ring).OfType<RingSpec>().ToList();
        if (rings.SelectMany(ring => ring.Addresses)
            .IntersectBy(imported.Ring.Addresses.Select(one => one.Address), one => one.Address).Any())
        {
            return null;
        }

        var added = imported.Clone();
        added.Ring.Port = rings.FirstOrDefault()?.Port ?? Corosync.PortBeside;
        return added;
    }

    private static Object FitNode(Object imported, IReadOnlyList<Object> declared)
    {
        var known = declared.FirstOrDefault(one => one.Title() == imported.Title());
        return new Object
        {
            Metadata = (known ?? imported).Metadata.Clone(),
            Node = new NodeSpec(imported.Node) { Id = 0 },
        };
    }

    /// <summary>What Pacemaker has no counterpart of stays as it was set here.</summary>
    private Object FitCluster(ClusterSpec imported, Object declared)
    {
        var next = MigrationMarks.Release(declared);
        var (before, spec) = (next.Cluster, imported.Clone());
        if (spec.HeartbeatTimeout is null)
        {
            (spec.HeartbeatInterval, spec.HeartbeatTimeout) = (before.HeartbeatInterval, before.HeartbeatTimeout);
        }

        spec.GracePeriod = before.GracePeriod ?? spec.GracePeriod;
        spec.CoreTimeout ??= before.CoreTimeout;
        spec.PostJoinDelay ??= before.PostJoinDelay;
        spec.QuorumLossTimeout ??= before.QuorumLossTimeout;
        spec.MonitorInterval ??= before.MonitorInterval;
        (spec.HeartbeatKeySerial, spec.HeartbeatKeyLifetime) = (before.HeartbeatKeySerial, before.HeartbeatKeyLifetime);
        (next.Cluster, next.Metadata.Annotations[MigrationMarks.Digest]) = (spec, Digest);
        return next;
    }
}
