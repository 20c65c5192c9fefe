using Microkernel.V1;

namespace Microkernel.EndToEnd.Chaos.Rounds;

/// <summary>A moment of a failover, at which something else breaks.</summary>
/// <param name="Name">For people.</param>
/// <param name="Begins">Whether an event begins it; null: no node fails first.</param>
public sealed record Stage(string Name, Func<Event, bool>? Begins)
{
    /// <summary>Gets every stage, from calm to the node's return.</summary>
    public static IReadOnlyList<Stage> All { get; } =
    [
        new("in calm", null),
        new("when the node is silent", happened => happened.Code == "NodeSilent"),
        new("when fencing began", happened => happened.Code == "FencingStarted"),
        new("when it is fenced", happened => happened.Code == "FencingSucceeded"),
        new("when a start began", happened => IsStart(happened, "OperationStarted")),
        new("when a start ended", happened => IsStart(happened, "OperationSucceeded")),
        new("when the node is back", happened => happened.Code == "NodeJoined"),
    ];

    private static bool IsStart(Event happened, string code) =>
        happened.Code == code && happened.Facts.TryGetValue("operation", out var operation) && operation == "start";
}
