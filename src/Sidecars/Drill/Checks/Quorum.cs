using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>Whether the survivors could still decide. Pure.</summary>
internal static class Quorum
{
    public const string CutRemedy =
        "Check the firewall, the routes and the certificates between them: each core must reach each other one.";

    public static IEnumerable<DrillFinding> Judge(
        DrillSnapshot snapshot, NodeStatus lost, IReadOnlyDictionary<string, HostView> views)
    {
        if (!snapshot.Voters.Contains(lost.Name))
        {
            return [];
        }

        var others = snapshot.Voters.Where(voter => voter != lost.Name).ToList();
        var obstacle = others switch
        {
            [] => Alone(snapshot, lost.Name),
            [var other] => OfTwo(snapshot, lost, other),
            _ => OfMany(others, views),
        };
        return obstacle is var (about, message, remedy)
            ? [Finding.Of(DrillWeight.Obstacle, DrillCheck.Quorum, "Node", about, message, remedy)]
            : [];
    }

    private static (string About, string Message, string Remedy)? Alone(DrillSnapshot snapshot, string lost) =>
        snapshot.Online.FirstOrDefault(node => node.Name != lost) is { } other
            ? (lost, $"{other.Name} does not vote yet", "Wait until it has caught up.")
            : (lost, "no other host is online", "Bring another host online.");

    /// <summary>One of two continues only by fencing the other.</summary>
    private static (string About, string Message, string Remedy)? OfTwo(
        DrillSnapshot snapshot, NodeStatus lost, string other) =>
        snapshot.Online.FirstOrDefault(node => node.Name == other) is not { } survivor
            ? (other, $"{other} is not online", $"Bring {other} back.")
        : survivor.Witness || lost.Witness
            ? (other, "of two voters one is a witness, which neither fences nor is fenced", "Add a third node.")
        : !snapshot.Cluster.FencingEnabled
            ? (other, $"fencing is disabled, so {other} would wait for an operator",
                "Declare fencing, and set fencingEnabled: true in the Cluster.")
        : snapshot.Cluster.Maintenance || snapshot.Node(lost.Name).Maintenance
            ? (other, $"maintenance holds the fencing back, so {other} would wait for an operator",
                "End the maintenance when the work is done.")
        : null;

    private static (string About, string Message, string Remedy)? OfMany(
        List<string> others, IReadOnlyDictionary<string, HostView> views)
    {
        var needed = (others.Count + 1) / 2 + 1;
        var alive = others.Where(voter => views.GetValueOrDefault(voter) is { CoreAnswers: true }).ToList();
        if (alive.Count < needed)
        {
            var away = others.Except(alive).ToList();
            return (away[0],
                $"without {string.Join(" and ", away)} too, fewer than the {needed} voters of a quorum would be left",
                $"Bring {away[0]} back.");
        }
        // Some node must reach enough others to be elected.
        if (alive.Exists(one => alive.Count(other => Reach(one, other)) >= needed))
        {
            return null;
        }

        var (first, second) =
            (from one in alive from other in alive where !Reach(one, other) select (one, other)).First();
        return (
            first, $"the cores of {first} and {second} do not reach each other, so no quorum would be left", CutRemedy);

        bool Reach(string one, string other) =>
            !views[one].Seen.Unreached.Contains(other) && !views[other].Seen.Unreached.Contains(one);
    }
}
