using Google.Protobuf.Reflection;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Administration;

/// <summary>
/// The texts that a field can have. They come from small sets, so that drawn commands meet the same objects again.
/// </summary>
internal static class FieldValues
{
    private static readonly Dictionary<string, string[]> Texts = Table(
        ("ObjectMeta.name RenameRequest.new_name ResourceSpec.instance_name", "a b c d e f"),
        ("ReplaceNodeRequest.new_name", "spare"),
        ("ObjectReference.kind", "Resource"),
        ("ObjectMeta.labels ObjectMeta.annotations", "site=1 site=2"),
        ("FenceRequest.reason", "test"),
        ("NodeSpec.attributes", "site=1 site=2 #health=red #health=green failure-domain=room1"),
        ("NodeSpec.utilization ResourceSpec.utilization", "cpu="),
        ("NodeSpec.addresses RingAddress.address", "10.0.1.1 10.0.1.2 10.0.1.3"),
        ("MulticastSpec.address", "239.192.7.1"),
        ("FenceDeviceSpec.agent", "fence_model"),
        ("FenceDeviceSpec.parameters FencingStep.parameters", "login=ha"),
        ("FenceDeviceSpec.host_map", "n1=1 n2=2"),
        ("FenceDeviceSpec.secret_parameters FencingStep.secret_parameters ResourceSpec.secret_parameters", "password="),
        ("SecretSpec.values", "key=one key=two"),
        ("SecretReference.key", "key"),
        ("ResourceSpec.agent", "model:one model:other"),
        ("ResourceSpec.parameters", "id=x id=y id=z config=/etc/one config=/etc/two verbose=1"),
        ("LocationRule.score_attribute ColocationSpec.node_attribute AttributeTest.attribute", "site #id"),
        ("AttributeTest.value", "1 2"),
        ("DateParts.seconds DateParts.minutes", "0-59"),
        ("DateParts.hours DateParts.month_days DateParts.week_days DateParts.year_days", "1-4 5-7"),
        ("DateParts.months DateParts.weeks", "1-6 7-12"),
        ("DateParts.years DateParts.week_years", "1970-2100"),
        ("FileSpec.path", "/etc/one /etc/two"),
        ("FileSpec.text FileSpec.binary", "x y z"),
        ("FileSpec.owner FileSpec.group", "root"),
        ("FileSpec.mode", "0600"));

    /// <summary>Fields that name an object, and do not say so by their options.</summary>
    private static readonly Dictionary<string, string[]> References = Table(
        ("node", "Node"),
        ("resource resources other_resources unless_stopped", "Resource"),
        ("name", "Resource Node"));

    /// <exception cref="InvalidOperationException">Nobody has said what the field can be.</exception>
    public static IEnumerable<string> Of(FieldDescriptor field, ClusterSnapshot snapshot)
    {
        if (Texts.TryGetValue(ApiSurface.NameOf(field), out var texts))
        {
            return texts;
        }
        var kinds = FieldAnnotations.Of(field).Reference is { } kind ? [kind]
            : References.GetValueOrDefault(field.Name) ?? throw new InvalidOperationException(
                $"{ApiSurface.NameOf(field)}: give it values in FieldValues, or a reason in ApiSurface.Excluded");
        return snapshot.Objects.Values
            .Where(found => kinds.Contains(found.SpecCase == Kind.Group ? "Resource" : found.KindName()))
            .Select(found => found.Name()).DefaultIfEmpty("none");
    }

    /// <summary>
    /// The same of durations, in seconds; those of the cluster itself are long enough for it to work.
    /// </summary>
    public static double[] SecondsOf(FieldDescriptor field) => field.Name switch
    {
        "heartbeat_interval" => [0.25, 0.5],
        "heartbeat_timeout" => [2, 3],
        "heartbeat_key_lifetime" => [60, 600],
        "core_timeout" or "post_join_delay" => [10, 20],
        "delay" or "random_delay" or "priority_fencing_delay" => [1, 2],
        _ => [5, 10],
    };

    public static uint[] NumbersOf(FieldDescriptor field) => field.Name is "port" or "mtu" ? [1400, 5405] : [1, 2, 3];

    private static Dictionary<string, string[]> Table(params (string Fields, string Values)[] rows) =>
        rows.SelectMany(row => row.Fields.Split(' ').Select(field => (field, row.Values.Split(' ')))).ToDictionary();
}
