using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Linux;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Doctor;

/// <summary>A second cluster manager on this host.</summary>
internal static class PacemakerCheck
{
    /// <summary>Warns of a Pacemaker that runs, unless the cluster says that it is being taken over.</summary>
    public static async Task<IEnumerable<Finding>> LookAsync(
        CommandSession session, GetStatusResponse? status, CancellationToken cancellation)
    {
        if (!LocalPacemaker.Runs)
        {
            return [];
        }

        if (status is { Quorate: true }
            && RivalPacemaker.IsExpected(await DeclaredObjects.ListAsync(session, "Cluster", cancellation)))
        {
            return [Finding.Good("pacemaker", "Pacemaker runs as part of a cut-over: see 'mkctl migrate status'.")];
        }

        var problem = RivalPacemaker.On("this host");
        return [Finding.Warning("pacemaker", problem.Message, problem.Remedy)];
    }
}
