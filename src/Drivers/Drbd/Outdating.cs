using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// Marks this node's copy as outdated for a peer that has lost its connection to it. DRBD then refuses to promote the
/// copy until it has caught up, so the peer may write alone and nobody needs to be fenced (ADR 0056).
/// </summary>
internal static class Outdating
{
    /// <summary>The two answers. An earlier driver passes the command over, and gives neither.</summary>
    public const string Done = "outdated", StillConnected = "connected";

    private const string Command = "admin-outdate";

    public static bool IsAskedBy(ResourceOperation operation) =>
        operation.Action == ResourceAction.Notify && operation.Meta.GetValueOrDefault("command") == Command;

    /// <summary>Why the copy must not be marked; null if it may. Pure.</summary>
    public static string? Objection(DrbdResource resource, DrbdState state) => state switch
    {
        _ when resource.Spec.Hosts.Count > 2 => ThirdNode(resource.Node),
        { IsPrimary: true } => $"{resource.Name} is promoted on {resource.Node}",
        _ when state.Replications.Any(peer => peer.PeerDisk == "Outdated") =>
            $"the copy on {resource.Node} is the only current one",
        _ => null,
    };

    /// <summary>Whether DRBD itself keeps each disk from being promoted. Pure.</summary>
    public static bool IsDone(DrbdState state) =>
        state.Disks.All(disk => disk.IsLost || disk.State is "Outdated" or "Inconsistent");

    /// <summary>Marks the copy, and returns the answer.</summary>
    /// <exception cref="ResourceActionException">The copy must not be marked, or DRBD refuses.</exception>
    public static async Task<string> RunAsync(DrbdResource resource, DrbdParts parts, CancellationToken deadline)
    {
        var answer = await MarkAsync(resource, parts.Module, deadline);
        if (answer == Done)
        {
            parts.OutdatedRecordOf(resource.Spec.Name).Write();
        }

        return answer;
    }

    /// <summary>
    /// It does not wait for the connection to end. The asking host may have reconnected meanwhile, and if the next loss
    /// is its death, this copy is needed. One that is down needs no mark: it starts as Consistent, and is not promoted
    /// until it has met its peer.
    /// </summary>
    private static async Task<string> MarkAsync(DrbdResource resource, DrbdModule module, CancellationToken deadline)
    {
        if (await module.LookAsync(resource.Spec.Name, deadline) is not { } state)
        {
            return resource.Spec.Hosts.Count > 2 ? throw new ResourceActionException(ThirdNode(resource.Node)) : Done;
        }

        if (Objection(resource, state) is { } objection)
        {
            throw new ResourceActionException(objection);
        }

        if (!IsApart(state))
        {
            return StillConnected;
        }

        string[] outdate = ["outdate", resource.Spec.Name];
        var result = IsDone(state) ? null : await DrbdParts.Drbdadm.TryRunAsync(deadline, outdate);
        state = result is null ? state : await LookAsync();
        return !IsApart(state) ? StillConnected
            : IsDone(state) ? Done
            : throw DrbdParts.Drbdadm.Failure(result!, outdate);

        async Task<DrbdState> LookAsync() => await module.LookAsync(resource.Spec.Name, deadline)
            ?? throw new ResourceActionException($"{resource.Name} does not run on {resource.Node}");
    }

    private static string ThirdNode(string node) => $"a third node could make the copy on {node} current again";

    private static bool IsApart(DrbdState state) => !state.Connections.Any(connection => connection.IsConnected);
}
