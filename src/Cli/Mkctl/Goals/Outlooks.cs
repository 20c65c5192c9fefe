using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Goals;

/// <summary>Reads plan and status together, and warns of what a change leaves undone.</summary>
internal static class Outlooks
{
    private const int WarningsMax = 5;
    private const string NoNode = "no-node";

    /// <summary>The change is made: a warning is not worth a longer wait.</summary>
    private static readonly TimeSpan WarningPatience = TimeSpan.FromSeconds(5);

    /// <summary>Reads both; null where the cluster refuses the question, as for a name that it does not know.</summary>
    /// <remarks>With <paramref name="matters"/>, also null for a plan that is not worth the second call.</remarks>
    /// <exception cref="CommandFailure">No server answers.</exception>
    public static async Task<Outlook?> ReadAsync(
        CommandSession session, GetPlanRequest supposed, CancellationToken cancellation,
        Func<GetPlanResponse, bool>? matters = null)
    {
        try
        {
            // The plan first: where that has nothing left to do, the status shows the outcome.
            var plan = await session.Cluster.CallAsync(
                (invoker, options) => new OperationService.OperationServiceClient(invoker)
                    .GetPlanAsync(supposed, options),
                cancellation, isRead: true);
            if (matters?.Invoke(plan) == false)
            {
                return null;
            }

            var status = await session.Cluster.CallAsync(
                (invoker, options) => new ClusterService.ClusterServiceClient(invoker)
                    .GetStatusAsync(new GetStatusRequest(), options),
                cancellation, isRead: true);
            return new Outlook(status, plan);
        }
        catch (CommandFailure e) when (e.ExitCode is not (ExitCodes.Unreachable or ExitCodes.Timeout))
        {
            return null;
        }
    }

    /// <summary>Reads how things are now; null also while no server answers, as while a leader is elected.</summary>
    public static async Task<Outlook?> TryReadAsync(
        CommandSession session, CancellationToken cancellation, Func<GetPlanResponse, bool>? matters = null)
    {
        try
        {
            return await ReadAsync(session, new GetPlanRequest(), cancellation, matters);
        }
        catch (CommandFailure)
        {
            return null;
        }
    }

    /// <summary>After a change: warns of what <see cref="Nowhere"/> finds.</summary>
    public static Task WarnOfNowhereAsync(
        CommandSession session, IEnumerable<string> names, CancellationToken cancellation) => WarnAsync(
        session, outlook => Nowhere(outlook, names), cancellation,
        plan => plan.Notices.Any(notice => notice.Code == NoNode));

    /// <summary>After a change: looks once, and warns of what is found.</summary>
    public static async Task WarnAsync(
        CommandSession session, Func<Outlook, IEnumerable<string>> find, CancellationToken cancellation,
        Func<GetPlanResponse, bool>? matters = null)
    {
        using var timer = new CancellationTokenSource(WarningPatience, session.Terminal.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timer.Token);
        try
        {
            if (await TryReadAsync(session, limit.Token, matters) is { Status.Quorate: true } outlook)
            {
                Warn(session, find(outlook));
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // The server is busy; the status says the same later.
        }
    }

    /// <summary>
    /// Returns a sentence for each resource that is wanted and can run nowhere: of some, and of those that are active.
    /// </summary>
    public static IEnumerable<string> Nowhere(Outlook outlook, IEnumerable<string> names)
    {
        // While what is active is probed again, as after maintenance, its nodes are not planned with.
        if (outlook.Status.Resources.Any(resource => outlook.ActionsOf(resource.Name)
            .Any(action => action.Operation == "probe" && resource.Nodes.Contains(action.Node))))
        {
            return [];
        }

        var named = names.ToHashSet();
        var concerned = outlook.Status.Resources
            .Where(resource => resource.Nodes.Count > 0 || named.Contains(resource.Name)
                || named.Contains(resource.Group))
            .Select(resource => resource.Name).ToHashSet();
        return outlook.Plan.Notices.Where(notice => notice.Code == NoNode && concerned.Contains(notice.Resource))
            .Select(notice => notice.Message);
    }

    /// <summary>Writes the first of some warnings, and counts the rest.</summary>
    public static void Warn(CommandSession session, IEnumerable<string> warnings)
    {
        foreach (var warning in Few(warnings))
        {
            session.Remark($"warning: {warning}", Tone.Warning);
        }
    }

    /// <summary>Returns the first of some lines, and one that counts the rest.</summary>
    public static List<string> Few(IEnumerable<string> lines)
    {
        var all = lines.Distinct().ToList();
        return all.Count <= WarningsMax + 1
            ? all
            : [.. all.Take(WarningsMax), $"and {all.Count - WarningsMax} more: see 'mkctl plan'"];
    }
}
