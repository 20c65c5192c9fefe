using Microkernel.V1;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates resources and their operations.</summary>
internal static class ResourceRules
{
    public static void Check(V1.Object o, ProblemCollector problems)
    {
        if (o.Resource is not { } resource)
        {
            return;
        }

        if (resource.Agent.Length > 0 && !AgentNames.IsResourceAgent(resource.Agent))
        {
            problems.Add(
                o, "spec.agent", resource.Agent, "Not the full name of an agent", AgentNames.ExpectedResourceAgent);
        }

        if (resource.InstanceName.Length > 0 && !ObjectNames.IsValid(resource.InstanceName))
        {
            problems.Add(o, "spec.instanceName", resource.InstanceName, "Not a name", ObjectNames.Expected);
        }

        if (resource.Check is { } check)
        {
            CheckRules.Check(o, check, problems);
        }

        ParameterRules.CheckSecretsApart(
            o, resource.Parameters.Keys, resource.SecretParameters.Keys, "spec.secretParameters", problems);
        var seen = new HashSet<(Operation, Role, uint)>();
        for (var i = 0; i < resource.Operations.Count; i++)
        {
            CheckOperation(o, resource.Operations[i], $"spec.operations[{i}]", seen, problems);
            CheckDepth(o, resource, i, problems);
        }
    }

    private static void CheckOperation(
        V1.Object o, OperationSpec operation, string path, HashSet<(Operation, Role, uint)> seen,
        ProblemCollector problems)
    {
        var name = EnumNames.Format(
            OperationSpec.Descriptor.FindFieldByName("operation").EnumType, (int)operation.Operation);
        if (operation.Operation == Operation.Unspecified)
        {
            problems.Add(o, $"{path}.operation", null, "Missing", "Start, Stop, Monitor or another one");
        }
        else if (!seen.Add((operation.Operation, operation.Role, operation.Depth)))
        {
            problems.Add(o, $"{path}.operation", name, "The operation is here twice");
        }

        CheckMonitorOnly(o, operation, name, path, problems);

        if (operation.Interval is { } interval)
        {
            if (operation.Operation != Operation.Monitor)
            {
                problems.Add(
                    o, $"{path}.interval", null, $"{name} does not recur", "an interval only on a Monitor operation");
            }
            else if (interval.ToTimeSpanOrNull() is { Ticks: < TimeSpan.TicksPerMillisecond and >= 0 })
            {
                problems.Add(o, $"{path}.interval", "0s", "Out of range", "1ms or more");
            }
        }

        if (operation.Timeout.ToTimeSpanOrNull() == TimeSpan.Zero)
        {
            problems.Add(o, $"{path}.timeout", "0s", "Out of range", "more than 0s");
        }

        if (operation.OnFail == OnFail.Demote && !CanDemote(operation))
        {
            problems.Add(
                o, $"{path}.onFail", "Demote", "Only a promoted instance can be demoted",
                "it with Promote, or with Monitor and role Promoted");
        }

        if (operation is { OnFail: OnFail.Ignore, Operation: Operation.Stop })
        {
            problems.Add(
                o,
                $"{path}.onFail",
                "Ignore",
                "A failed stop cannot be ignored: the resource would run twice",
                "Fence, Block, Stop or Standby");
        }
    }

    private static bool CanDemote(OperationSpec operation) => operation.Operation == Operation.Promote
        || operation is { Operation: Operation.Monitor, Role: Role.Promoted };

    private static void CheckDepth(
        V1.Object o, ResourceSpec resource, int index, ProblemCollector problems)
    {
        const uint DepthMax = 100;
        var operation = resource.Operations[index];
        if (operation.Depth > DepthMax)
        {
            problems.Add(
                o, $"spec.operations[{index}].depth", $"{operation.Depth}", "Out of range", $"0 to {DepthMax}");
        }

        if (operation.Operation == Operation.Monitor
            && resource.Operations.Take(index).FirstOrDefault(IsSameButForDepth) is { } first
            && first.OnFail != operation.OnFail)
        {
            problems.Add(
                o, $"spec.operations[{index}].onFail", $"{operation.OnFail}",
                "Monitors that differ only in depth do the same when they fail", $"{first.OnFail}, as before");
        }

        bool IsSameButForDepth(OperationSpec other) =>
            other.Operation == operation.Operation && other.Role == operation.Role && other.Depth != operation.Depth;
    }

    private static void CheckMonitorOnly(
        V1.Object o, OperationSpec operation, string name, string path, ProblemCollector problems)
    {
        if (operation.Operation == Operation.Monitor)
        {
            return;
        }

        if (operation.Role != Role.Unspecified)
        {
            problems.Add(
                o, $"{path}.role", $"{operation.Role}", $"{name} has no role", "a role only on a Monitor operation");
        }

        if (operation.Depth > 0)
        {
            problems.Add(
                o, $"{path}.depth", $"{operation.Depth}", $"{name} has no depth",
                "a depth only on a Monitor operation");
        }

        if (operation is { HasEnabled: true, Enabled: false })
        {
            problems.Add(
                o, $"{path}.enabled", "false", $"{name} cannot be left out", "false only on a Monitor operation");
        }
    }
}
