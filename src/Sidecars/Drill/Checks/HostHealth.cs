using Microkernel.Drill.Hosts.Services;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>What one host sees.</summary>
/// <param name="Seen">Its own problems, and the cores that it does not reach.</param>
/// <param name="Failure">Why it could not be asked; null where it was.</param>
/// <param name="CoreAnswers">Whether its core answered, if only that it has no sidecar.</param>
internal sealed record HostView(ExamineNodeResponse Seen, string? Failure = null, bool CoreAnswers = true);

/// <summary>Rings, certificates, disks and resyncs: what leaves less reserve whichever host is lost. Pure.</summary>
internal static class HostHealth
{
    public static IEnumerable<DrillFinding> Judge(DrillSnapshot snapshot, IReadOnlyDictionary<string, HostView> views)
    {
        var isMigrating = RivalPacemaker.IsExpected(snapshot.Objects);
        foreach (var node in snapshot.Online)
        {
            var view = views[node.Name];
            // A witness needs no sidecar: nothing starts there.
            if (view.Failure is { } failure && !(node.Witness && view.CoreAnswers))
            {
                yield return Finding.Of(DrillWeight.Warning, DrillCheck.Host, "Node", node.Name,
                    $"{node.Name} was not examined: {failure}", $"On {node.Name}: systemctl start microkernel-drill.");
            }

            foreach (var problem in view.Seen.Problems.Where(one => one.Code != RivalPacemaker.Code || !isMigrating))
            {
                // Findings about versions do not hold up a patch, which is the remedy.
                var check = problem.Code == ReplacedLibraries.Code ? DrillCheck.Version : DrillCheck.Host;
                yield return new DrillFinding(
                    Finding.Of(
                        DrillWeight.Warning, check, problem.About.Kind, problem.About.Name, problem.Message,
                        problem.Remedy))
                { Problem = problem.Code };
            }

            foreach (var peer in view.Seen.Unreached.Where(peer => snapshot.Online.Any(other => other.Name == peer)))
            {
                yield return Finding.Of(DrillWeight.Warning, DrillCheck.Host, "Node", node.Name,
                    $"the core of {node.Name} does not reach that of {peer}", Quorum.CutRemedy);
            }
        }

        foreach (var problem in snapshot.Status.Problems.Where(one => one.Code == "MK-STARTS-AT-BOOT"))
        {
            var finding = Finding.Of(
                DrillWeight.Warning, DrillCheck.Host, "Resource", problem.About.Name, problem.Message, problem.Remedy);
            yield return new DrillFinding(finding) { Problem = problem.Code };
        }

        foreach (var resource in snapshot.Status.Resources.Where(one => !snapshot.Ignores(one.Name, "all")))
        {
            var lacks = resource.Obstacles.Where(one => one.Code is "MK-GUEST-HOST" or "MK-POSTGRES-HOSTS");
            foreach (var obstacle in lacks)
            {
                yield return Finding.Of(DrillWeight.Obstacle, DrillCheck.Host, "Resource", resource.Name,
                    $"{resource.Name} would not work on {obstacle.Node}: {obstacle.Reason}",
                    $"Give {obstacle.Node} what it lacks.");
            }

            if (resource.Instances.FirstOrDefault(one => one is { Progress: not null, State: not RunState.Migrating })
                is { } busy)
            {
                yield return Finding.Of(DrillWeight.Warning, DrillCheck.Replica, "Resource", resource.Name,
                    $"{resource.Name} is not in sync on {busy.Node}: {busy.Progress.Percent} %, {busy.Progress.Activity}",
                    "Wait until it is.");
            }
        }
    }
}
