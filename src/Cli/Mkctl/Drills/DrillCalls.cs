using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Drills;

/// <summary>What the commands that drill have in common.</summary>
internal static class DrillCalls
{
    /// <summary>Runs a drill.</summary>
    public static async Task<DrillReport> RunAsync(CommandSession session, CancellationToken cancellation) =>
        (await session.CallAsync(
            "Drilling",
            (invoker, options) => new DrillService.DrillServiceClient(invoker)
                .RunDrillAsync(new RunDrillRequest(), options),
            cancellation)).Report;

    /// <summary>Returns the node of that name.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public static NodeStatus NodeOf(GetStatusResponse status, string name) =>
        status.Nodes.FirstOrDefault(node => node.Name == name) ?? throw new CommandFailure(
            ExitCodes.NotFound, $"NODE: '{name}': no such node.",
            $"There are {string.Join(", ", status.Nodes.Select(node => node.Name))}.");

    /// <summary>Returns the node on whose host this runs; null where that is none of this cluster's.</summary>
    public static async Task<string?> OwnNodeAsync(
        CommandSession session, GetStatusResponse status, CancellationToken cancellation)
    {
        if (!File.Exists(session.Terminal.LocalCore.EndPoint.ToString()))
        {
            return null;
        }

        using var local = new Connection.ClusterConnection(
            [session.Terminal.LocalCore], session.GivenCredentials, TimeSpan.FromSeconds(10), session.Terminal.Time);
        try
        {
            var own = await local.CallAsync(
                (invoker, options) => new ClusterService.ClusterServiceClient(invoker)
                    .GetStatusAsync(new GetStatusRequest(), options),
                cancellation, isRead: true);
            return own.Cluster == status.Cluster ? own.Node : null;
        }
        catch (CommandFailure)
        {
            // A user who may not open the socket still sits on that host.
            return status.Nodes.FirstOrDefault(node => node.Name == Environment.MachineName)?.Name;
        }
    }
}
