using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Transitions;

/// <summary>States of a cluster as the leader sees them, made piece by piece.</summary>
internal static class Snapshots
{
    /// <summary>Keeps secrets in the clear.</summary>
    public static readonly SecretVault Vault = new(new DataKeyRing([]));

    /// <summary>Nodes that are online, as incarnation "1".</summary>
    public static ClusterSnapshot Online(params string[] nodes) => nodes.Aggregate(
        ClusterSnapshot.Empty,
        (snapshot, node) => snapshot.Declare(node, found => found.Node = new NodeSpec())
            .Member(node, MemberState.Online));

    public static ClusterSnapshot Declare(this ClusterSnapshot snapshot, string name, Action<Object> fill)
    {
        var declared = new Object { Metadata = new ObjectMeta { Name = name } };
        fill(declared);
        return snapshot with { Objects = snapshot.Objects.SetItem(ObjectCodec.Key(declared), declared) };
    }

    /// <summary>Declares all objects of a manifest.</summary>
    public static ClusterSnapshot Declare(this ClusterSnapshot snapshot, string manifest) => snapshot.Write(
        ManifestReader.Read(manifest).Select(read => Tables.Objects.Put(ObjectCodec.Key(read.Object), read.Object)));

    /// <summary>Declares resources of one agent.</summary>
    public static ClusterSnapshot Resources(this ClusterSnapshot snapshot, params string[] names) => names.Aggregate(
        snapshot,
        (next, name) => next.Declare(name, found => found.Resource = new ResourceSpec { Agent = "ocf:test:any" }));

    /// <summary>Records resources as started on a node, by what is declared now.</summary>
    public static ClusterSnapshot Run(this ClusterSnapshot snapshot, string node, params string[] names) =>
        names.Aggregate(snapshot, (next, name) =>
        {
            var record = new ResourceRecord { State = RecordedState.Started };
            ResourceDefinition.Declared(next, Vault, name)!.WriteTo(record);
            return next.Record(node, name, record);
        });

    /// <summary>Applies puts and deletions of single keys, as the store would at the next revision.</summary>
    public static ClusterSnapshot Write(this ClusterSnapshot snapshot, IEnumerable<Etcdserverpb.RequestOp> writes) =>
        snapshot.With(writes);

    public static ClusterSnapshot Member(this ClusterSnapshot snapshot, string node, MemberState state) => snapshot with
    {
        Members = snapshot.Members.SetItem(node, new MemberRecord { State = state, Incarnation = "1" }),
        Reports = snapshot.Reports.SetItem(
            node, new NodeReport { Incarnation = "1", BootId = "boot" }),
    };

    public static ClusterSnapshot Record(
        this ClusterSnapshot snapshot, string node, string resource, ResourceRecord record)
    {
        record.Incarnation = "1";
        return snapshot with { Resources = snapshot.Resources.SetItem(new ResourceOnNode(node, resource), record) };
    }

    public static ClusterSnapshot Attribute(
        this ClusterSnapshot snapshot, string node, string name, string value, TimeSpan dampening = default) =>
        snapshot with
        {
            Attributes = snapshot.Attributes.SetItem(new AttributeOfNode(node, name), new AttributeRecord
            {
                Value = value,
                BootId = "boot",
                Dampening = dampening > TimeSpan.Zero
                    ? Google.Protobuf.WellKnownTypes.Duration.FromTimeSpan(dampening)
                    : null,
            }),
        };
}
