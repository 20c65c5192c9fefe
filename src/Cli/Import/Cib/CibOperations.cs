using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>Operations of a primitive: op.</summary>
internal static class CibOperations
{
    private static readonly Dictionary<string, Operation> Names = new()
    {
        ["start"] = Operation.Start,
        ["stop"] = Operation.Stop,
        ["monitor"] = Operation.Monitor,
        ["status"] = Operation.Monitor,
        ["promote"] = Operation.Promote,
        ["demote"] = Operation.Demote,
        ["migrate_to"] = Operation.MigrateTo,
        ["migrate_from"] = Operation.MigrateFrom,
        ["notify"] = Operation.Notify,
    };

    public static void Import(IReadOnlyList<SourceElement> owners, CibSubject agent, ObjectDraft draft, CibScope cib)
    {
        var spec = draft.Object.Resource;
        foreach (var operations in owners.SelectMany(o => o.TakeChildren("operations")).ToList())
        {
            NvPairs.Ignore(operations, "id");
            operations.TakeChildren("op").ToList().ForEach(op => ImportOne(op, spec, draft, cib));
        }

        if (spec.Operations.All(o => o.Operation != Operation.Monitor || o.Role == Role.Stopped))
        {
            cib.Context.Say(
                ChangedMeaning, owners[0], owners[0].Title,
                "it has no monitor, so Pacemaker never noticed when it failed; here it is monitored, as everything is"
                    + " (monitorInterval of the Cluster)");
        }

        ApplyDefaults(spec, agent, cib);
        if (!cib.IsReplayed)
        {
            AgreeOnFailures(spec, owners[0], cib);
        }

        var sorted = spec.Operations.OrderBy(o => o.Operation).ToList();
        spec.Operations.Clear();
        spec.Operations.AddRange(sorted);
    }

    private static void ImportOne(SourceElement element, ResourceSpec spec, ObjectDraft draft, CibScope cib)
    {
        var pairs = Read(element, cib);
        var operation = Names.GetValueOrDefault(element.Take("name") ?? string.Empty);
        element.TakeWhole();
        if (operation == Operation.Unspecified)
        {
            cib.Context.Say(NoCounterpart, element, "there is no such operation", draft);
            return;
        }

        // Graphical tools wrote a role to each operation; it counts for monitors.
        var role = operation == Operation.Monitor
            ? CibValues.RoleOf(pairs.Find(p => p.Name == "role")?.Value)
            : Role.Unspecified;
        if (role == Role.Stopped && cib.IsReplayed)
        {
            cib.Context.Say(
                NoCounterpart, element, "a monitor of a stopped resource does not affect placement", draft);
            return;
        }

        role = role == Role.Started ? Role.Unspecified : role;
        var depth = operation == Operation.Monitor ? DepthOf(pairs, cib) : 0;
        if (!cib.IsReplayed && spec.Operations.Any(o => o.Operation == operation && o.Role == role && o.Depth == depth))
        {
            cib.Context.Say(
                NoCounterpart, element,
                "there is one of each operation (a monitor for each role and depth); the first is taken", draft);
            return;
        }

        var made = new OperationSpec { Operation = operation, Role = role, Depth = depth };
        spec.Operations.Add(made);
        cib.Context.Say(Mapped, element, $"{draft.Object.Title()} operation {operation}");
        foreach (var pair in pairs)
        {
            Set(pair, made, draft, cib);
        }
    }

    // Operations that are not declared have the defaults too.
    private static void ApplyDefaults(ResourceSpec spec, CibSubject agent, CibScope cib)
    {
        foreach (var operation in spec.Operations)
        {
            Apply(operation);
        }

        foreach (var name in Names.Keys.Where(n => n is not ("status" or "notify")))
        {
            // A look that does not recur is an operation of its own to Pacemaker; here each resource has a monitor
            // anyway.
            var operation = new OperationSpec { Operation = Names[name] };
            if (spec.Operations.All(o => o.Operation != operation.Operation
                || (cib.IsReplayed && o.Interval is not null))
                && Apply(operation) && (cib.IsReplayed || operation.Operation <= Operation.Monitor))
            {
                spec.Operations.Add(operation);
            }
        }

        bool Apply(OperationSpec operation)
        {
            var subject = agent with
            {
                Operation = Names.First(n => n.Value == operation.Operation).Key,
                Interval = operation.Interval.ToTimeSpanOrNull() ?? TimeSpan.Zero,
            };
            var changed = false;
            foreach (var pair in cib.Defaults.OfOperation(subject, cib.Context))
            {
                if (pair.Name is "on-fail" or "on_fail" && operation.OnFail == OnFail.Unspecified)
                {
                    operation.OnFail = OnFailOf(pair.Value, operation.Operation, cib);
                    changed |= operation.OnFail != OnFail.Unspecified;
                }
                else if (pair.Name == "timeout" && operation.Timeout is null
                    && CibValues.Time(pair.Value) is { Ticks: > 0 } timeout)
                {
                    operation.Timeout = Duration.FromTimeSpan(timeout);
                    changed = true;
                }
            }

            return changed;
        }
    }

    // A failed stop cannot be ignored.
    private static OnFail OnFailOf(string value, Operation operation, CibScope cib) =>
        CibValues.OnFailOf(value) is OnFail.Ignore && operation == Operation.Stop && !cib.IsReplayed
            ? OnFail.Block : CibValues.OnFailOf(value);

    private static uint DepthOf(List<NvPair> pairs, CibScope cib)
    {
        if (pairs.Find(IsDepth) is not { } said)
        {
            return 0;
        }

        if (uint.TryParse(said.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var depth) && depth <= 100)
        {
            return depth;
        }

        CibValues.Wrong(said, "a number from 0 to 100", cib.Context);
        return 0;
    }

    private static bool IsDepth(NvPair pair) => pair.Name is "OCF_CHECK_LEVEL" or "depth" or "check_level";

    // What a failure leads to is not told apart by depth.
    private static void AgreeOnFailures(ResourceSpec spec, SourceElement owner, CibScope cib)
    {
        foreach (var monitors in spec.Operations.Where(o => o.Operation == Operation.Monitor).GroupBy(o => o.Role))
        {
            var first = monitors.First().OnFail;
            foreach (var other in monitors.Where(o => o.OnFail != first))
            {
                cib.Context.Say(
                    ChangedMeaning, owner, owner.Title,
                    $"its monitor of depth {other.Depth} had another on-fail than the first, and has that of the first now");
                other.OnFail = first;
            }
        }
    }

    // Attributes of op, and those that sets in it say.
    private static List<NvPair> Read(SourceElement element, CibScope cib) =>
    [
        .. element.Attributes.Where(a => a.Name is not ("id" or "name" or "description"))
            .Select(a => new NvPair(a.Name, a.Value, element)),
        .. NvPairs.Read(element, "meta_attributes", cib.Context),
        .. NvPairs.Read(element, "instance_attributes", cib.Context),
    ];

    private static void Set(NvPair pair, OperationSpec operation, ObjectDraft draft, CibScope cib)
    {
        switch (pair.Name)
        {
            case "interval" when operation.Operation == Operation.Monitor:
                if (CibValues.Duration(pair, cib.Context) is { } interval && interval.ToTimeSpan() > TimeSpan.Zero)
                {
                    operation.Interval = interval;
                }

                break;
            case "timeout":
                operation.Timeout = CibValues.Duration(pair, cib.Context);
                operation.Timeout = operation.Timeout?.ToTimeSpan() == TimeSpan.Zero ? null : operation.Timeout;
                break;
            case "on-fail" or "on_fail":
                operation.OnFail = OnFailOf(pair.Value, operation.Operation, cib);
                if (operation.OnFail == OnFail.Unspecified)
                {
                    CibValues.Wrong(pair, "ignore, block, stop, restart, fence, standby or demote", cib.Context);
                }
                else if (operation.OnFail != CibValues.OnFailOf(pair.Value))
                {
                    Say(ChangedMeaning, "a failed stop cannot be ignored; onFail Block takes no action on it");
                }

                break;
            case "enabled" or "disabled" when CibValues.Flag(pair.Value) is { } flag:
                // What does not recur is done whenever it has to be.
                if (operation.Operation == Operation.Monitor)
                {
                    operation.Enabled = flag == (pair.Name == "enabled");
                }

                break;
            case "role" or "interval" or "record-pending" or "prereq":
                break;
            case "requires":
                Say(NoCounterpart, "requires is set on the resource, not on an operation");
                break;
            case var _ when operation.Operation == Operation.Monitor && IsDepth(pair):
                break;
            case "start-delay" or "start_delay" or "interval-origin":
                Say(NoCounterpart, "the first monitor follows one interval after the start");
                break;
            case "enabled" or "disabled":
                CibValues.Wrong(pair, "true or false", cib.Context);
                break;
            case var _ when IsDepth(pair):
                Say(NoCounterpart, "only a monitor has a depth");
                break;
            case "can_fail" or "can-fail":
                Say(NoCounterpart, "onFail Ignore lets an operation fail without consequence");
                break;
            case "allow-migrate":
                Say(NoCounterpart, "allowMigrate is set on the resource, not on an operation");
                break;
            default:
                Say(NoCounterpart, pair.Element.Parent?.Name == "instance_attributes"
                    ? "an operation has no parameters of its own; set it on the Resource, for all operations"
                    : "it is not known");
                break;
        }

        void Say(ImportSeverity severity, string outcome) =>
            cib.Context.Say(severity, pair.Element, $"{pair.Name}=\"{pair.Value}\"", outcome, draft);
    }
}
