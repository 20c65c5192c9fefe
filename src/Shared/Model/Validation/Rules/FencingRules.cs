using Google.Protobuf.Collections;
using Microkernel.Model.Agents;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates fence devices and fencing levels.</summary>
internal static class FencingRules
{
    private const uint LevelMax = 9;
    private const uint AttemptsMax = 10;
    private const string ExternalPrefix = "external/";
    private const string ProgramPrefix = "fence_";

    public static void Check(V1.Object o, ProblemCollector problems)
    {
        if (o.FenceDevice is { } device)
        {
            if (device.Agent.Length > 0 && !AgentNames.IsFenceAgent(device.Agent))
            {
                problems.Add(o, "spec.agent", device.Agent, "Not the name of a fence agent",
                    "a name, such as fence_ipmilan or external/rackpdu");
            }

            if (device.Attempts > AttemptsMax)
            {
                problems.Add(o, "spec.attempts", $"{device.Attempts}", "Out of range", $"1 to {AttemptsMax}");
            }

            ParameterRules.CheckSecretsApart(
                o, device.Parameters.Keys, device.SecretParameters.Keys, "spec.secretParameters", problems);
            RequireOneLine(o, device.Agent, device.Parameters, "spec.parameters", problems);
            RequireNotZero(o, device.Timeout.ToTimeSpanOrNull(), "spec.timeout", problems);
            RequireNotZero(o, device.MonitorInterval.ToTimeSpanOrNull(), "spec.monitorInterval", problems);
        }
        else if (o.FencingLevel is { } level)
        {
            if (level.Level is 0 or > LevelMax)
            {
                problems.Add(o, "spec.level", $"{level.Level}", "Out of range", $"1 to {LevelMax}");
            }

            for (var i = 0; i < level.Devices.Count; i++)
            {
                var step = level.Devices[i];
                ParameterRules.CheckSecretsApart(
                    o, step.Parameters.Keys, step.SecretParameters.Keys, $"spec.devices[{i}].secretParameters",
                    problems);
            }
        }
    }

    /// <summary>Checks what levels give to the devices that they name.</summary>
    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        foreach (var o in set.Of(V1.Object.SpecOneofCase.FencingLevel))
        {
            for (var i = 0; i < o.FencingLevel.Devices.Count; i++)
            {
                var step = o.FencingLevel.Devices[i];
                if (set.Find(V1.Object.SpecOneofCase.FenceDevice, step.Device) is { } device)
                {
                    RequireOneLine(
                        o, device.FenceDevice.Agent, step.Parameters, $"spec.devices[{i}].parameters", problems);
                }
            }
        }

        // The text names no other node: a stored problem must stay the same problem while the others are repaired.
        foreach (var step in MisdirectedStep.Find(set.All, set.Agents))
        {
            problems.Add(
                step.Level, $"spec.devices[{step.Index}].device", null,
                $"{step.Device} switches {step.Target}, which is declared for another node: fencing {step.Node} could"
                    + " power off the wrong host",
                $"a device, a hostMap entry or a step's parameter that selects {step.Node} alone");
        }
    }

    /// <summary>Refuses to trust an agent's success where proof is to be had, or where it does nothing.</summary>
    public static void CheckTrust(V1.Object o, AgentTraitsTable agents, ProblemCollector problems)
    {
        if (o.FenceDevice is { TrustAgent: true, Agent: var agent } && !BuiltInDevices.Has(agent)
            && !FenceTarget.MissingAsOff.Any(o.FenceDevice.Parameters.ContainsKey)
            && (agents.OfFenceAgent(agent).RefusesTrust || !IsProgram(agent)))
        {
            problems.Add(o, "spec.trustAgent", "true", "Not for this agent, which is asked whether the node is off",
                "false, an agent external/NAME, or a script of your own");
        }
    }

    private static bool IsProgram(string agent) => agent.StartsWith(ExternalPrefix, StringComparison.Ordinal)
        || agent.StartsWith(ProgramPrefix, StringComparison.Ordinal);

    // Fence agents read their parameters from standard input, one a line; plugins of the kind "external" get variables.
    private static void RequireOneLine(
        V1.Object o, string agent, MapField<string, string> parameters, string path, ProblemCollector problems)
    {
        if (agent.StartsWith(ExternalPrefix, StringComparison.Ordinal))
        {
            return;
        }

        foreach (var (name, _) in parameters.Where(one => one.Value.AsSpan().ContainsAny('\n', '\r')))
        {
            problems.Add(
                o, FieldNames.Join(path, name), null, "The value has a line break, which no fence agent can read",
                "one line");
        }
    }

    private static void RequireNotZero(V1.Object o, TimeSpan? span, string path, ProblemCollector problems)
    {
        if (span == TimeSpan.Zero)
        {
            problems.Add(o, path, "0s", "Out of range", "more than 0s");
        }
    }
}
