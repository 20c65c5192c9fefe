using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill.Checks;

/// <summary>A node asks one device of a level.</summary>
internal sealed record FenceQuestion(string Asker, string Level, int Index);

/// <summary>
/// Whether each survivor could fence the lost node, by what the devices of its levels answered. Pure.
/// </summary>
internal static class Fencing
{
    /// <summary>Of a device or a level, the best first; a level is as good as its worst device.</summary>
    private enum State
    {
        /// <summary>It only allows or vetoes the other devices of its level.</summary>
        Advisory,
        Works,
        Unknown,

        /// <summary>It would report success and switch nothing, so no later level would be tried.</summary>
        Lies,

        /// <summary>
        /// By design it proves nothing after a power cut, as an operator or fence_kdump. As a fallback it is no fault.
        /// </summary>
        NoProof,
        Broken,
    }

    /// <summary>Judges the fencing of one node.</summary>
    /// <param name="snapshot">The cluster.</param>
    /// <param name="lost">The node.</param>
    /// <param name="answers">What the devices said.</param>
    /// <param name="holdsUpResources">Whether any resource would wait for the fencing.</param>
    public static IEnumerable<DrillFinding> Judge(
        DrillSnapshot snapshot, NodeStatus lost, IReadOnlyDictionary<FenceQuestion, CheckFenceStepResponse> answers,
        bool holdsUpResources)
    {
        var survivors = snapshot.Fencers.Where(node => node != lost).ToList();
        if (lost.Witness || !snapshot.Cluster.FencingEnabled || survivors.Count == 0)
        {
            return [];
        }

        var matters = holdsUpResources || snapshot.Voters.Count == 2;
        var levels = snapshot.LevelsOf(lost.Name).ToList();
        if (levels.Count == 0)
        {
            return
            [
                new DrillFinding(Of(matters, lost.Name, $"no FencingLevel is declared for {lost.Name}", "Declare one."))
                {
                    Problem = "MK-NO-FENCING",
                },
            ];
        }

        // A leader without a fencing driver has another node use the devices.
        var able = survivors.Where(
            node => !answers.Any(one => one.Key.Asker == node.Name && one.Value.Answer == Answer.NoDriver)).ToList();
        if (able.Count == 0)
        {
            able = survivors;
        }

        var fencers = able.Exists(node => node.Leader) ? able.FindAll(node => node.Leader)
            : able.Exists(node => !node.Witness) ? able.FindAll(node => !node.Witness)
            : able;
        var misdirected = MisdirectedStep.Find(snapshot.Objects, AgentTraitsTable.Shipped);
        return
            from asker in able
            let judged = levels.ConvertAll(level => OfLevel(snapshot, level, asker.Name, answers, misdirected))
            from verdict in Weigh(judged, decides: matters && fencers.Contains(asker))
            group (asker.Name, verdict.Weight) by verdict.Step into alike
            let askers = alike.Select(one => one.Name).Distinct().ToList()
            select Finding.Of(
                alike.Min(one => one.Weight), DrillCheck.Fencing, "FenceDevice", alike.Key.Device,
                (askers.Count < able.Count || able.Count == 1 && alike.Key.State == State.Broken
                    ? $"from {DrillReports.Hosts(askers)}, "
                    : "") + alike.Key.Message,
                alike.Key.Remedy);
    }

    private static DrillFinding Of(bool matters, string node, string message, string remedy) =>
        Finding.Of(
            matters ? DrillWeight.Obstacle : DrillWeight.Warning, DrillCheck.Fencing, "Node", node, message, remedy);

    /// <summary>Levels are tried in their order, until one reports success.</summary>
    private static IEnumerable<(DrillWeight Weight, Step Step)> Weigh(List<Step> levels, bool decides)
    {
        var first = levels.Find(level => level.State is State.Works or State.Lies);
        var hope = first?.State == State.Works ? State.Works
            : first is null && levels.Exists(level => level.State == State.Unknown) ? State.Unknown : State.Broken;
        foreach (var level in levels)
        {
            DrillWeight? weight = (level.State, hope) switch
            {
                (State.Works, _) or (State.Unknown, not State.Unknown) => null,
                (State.Unknown, _) => decides ? DrillWeight.Unchecked : null,
                (State.NoProof, _) when hope != State.Broken
                    || levels.Exists(other => other.State is State.Broken or State.Lies) => null,
                (_, State.Broken) when decides => DrillWeight.Obstacle,
                _ => DrillWeight.Warning,
            };
            if (weight is { } found)
            {
                yield return (found, level);
            }
        }
    }

    private static Step OfLevel(
        DrillSnapshot snapshot, Object level, string asker,
        IReadOnlyDictionary<FenceQuestion, CheckFenceStepResponse> answers,
        IReadOnlyList<MisdirectedStep> misdirected)
    {
        var node = level.FencingLevel.Node;
        if (misdirected.FirstOrDefault(step => step.Level.Name() == level.Name()) is { } wrong)
        {
            return new Step(
                State.Broken, wrong.Device, $"{wrong.Device} is not used for {node}: {wrong.Reason}",
                $"Give {node} a device or a plug of its own.");
        }

        var worst = level.FencingLevel.Devices.Select((step, index) => OfStep(
            snapshot, node, step.Device,
            answers.GetValueOrDefault(new FenceQuestion(asker, level.Name(), index)) ?? new()))
                .MaxBy(step => step.State)!;
        return worst.State == State.Advisory ? worst with { State = State.NoProof } : worst;
    }

    private static Step OfStep(DrillSnapshot snapshot, string node, string device, CheckFenceStepResponse answer)
    {
        var spec = snapshot.Find(Object.SpecOneofCase.FenceDevice, device)?.FenceDevice ?? new FenceDeviceSpec();
        var (proof, real) = ($"Give {node} a level with a device that reports its power.",
            $"Only a real drill shows it: mkctl drill --real {node}.");
        var (state, message, remedy) = (spec.Agent, answer.Answer) switch
        {
            ("manual" or "null", _) =>
                (State.NoProof, $"{device} would wait for an operator to confirm that {node} is off", proof),
            (BuiltInDevices.Watchdog, _) when snapshot.Voters.Count == 2 =>
                (State.NoProof, $"{device} needs a quorum, which one of two voters does not have", proof),
            (BuiltInDevices.Arbiter, _) when snapshot.Voters.Count <= 2 =>
                snapshot.Status.Problems.FirstOrDefault(problem => problem.Code == "MK-ARBITER") is { } problem
                    ? (State.Broken, problem.Message, problem.Remedy)
                    : (State.Works, "", ""),
            ("fence_kdump", _) => (State.NoProof, $"{device} proves only a crash of the kernel of {node}", proof),
            var (agent, _) when agent.StartsWith("fence_heuristics_", StringComparison.Ordinal)
                || agent is "fence_compute" or "fence_evacuate" =>
                (State.Advisory, $"{device} only allows other devices to fence {node}", proof),
            (_, Answer.On) => (State.Works, "", ""),
            (_, Answer.Off) => (State.Lies,
                $"{device} reports that {node} is off while it runs, so a host that hangs would count as fenced and keep running",
                $"Correct the outlet, port or key of {node} on {device}."),
            (_, Answer.Failed) => (State.Broken, $"{device} does not give the status of {node}: {answer.Reason}",
                FenceAgentErrors.InstallRemedy(answer.Reason)
                    ?? $"Check the address and password of {device}, and the outlet of {node}."),
            (_, Answer.NoDriver) => (State.Broken, $"{device} cannot be used to fence {node}: no fencing driver acts",
                "Start microkernel-driver-fencing."),
            (_, Answer.OnlyToFence) => (State.Unknown,
                $"{device} was not asked about {node}: {spec.Agent} may ignore the action, and is run only to fence",
                real),
            (_, Answer.NoStatus) when spec.TrustAgent =>
                (State.Unknown, $"{device} cannot be asked whether {node} is on", real),
            (_, Answer.NoStatus) =>
                (State.NoProof, $"{device} cannot prove that {node} is off, and has no trustAgent", proof),
            _ => (State.Unknown, $"{device} was not asked about {node}: {answer.Reason}", "Look at 'mkctl status'."),
        };
        return new Step(state, device, message, remedy);
    }

    private sealed record Step(State State, string Device, string Message, string Remedy);
}
