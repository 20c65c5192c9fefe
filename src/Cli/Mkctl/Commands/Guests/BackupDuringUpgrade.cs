using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary>Starts a guest's backup while a core or libvirt driver of 0.4.0 lacks the call for that.</summary>
internal static class BackupDuringUpgrade
{
    /// <summary>For a stopped guest it asks each host, because one without current copies refuses.</summary>
    public static async Task<GuestBackupRun> StartAsync(
        CommandSession session, V1.Object guest, string directory, GetStatusResponse status,
        CancellationToken cancellation)
    {
        var isRunning = status.Of([guest.Name()]).Any(one => one.Nodes.Count > 0);
        var resource = isRunning ? guest.Name() : guest.Resource.Parameters.GetValueOrDefault("host", "libvirt");
        var request = new InstructResourceRequest { Resource = resource, Command = "admin-backup" };
        request.Arguments["guest"] = guest.InstanceName();
        if (directory.Length > 0)
        {
            request.Arguments["directory"] = directory;
        }

        GuestBackupRun? refused = null;
        foreach (var node in status.Of([resource]).SelectMany(one => one.Nodes))
        {
            var answer = await StorageCalls.TryInstructAsync(session, new(request) { Node = node }, cancellation);
            if (answer.Succeeded)
            {
                return new() { Node = node, Id = answer.Reason };
            }

            refused = new() { Node = node, Failure = answer.Reason };
        }

        return refused ?? throw new CommandFailure(
            ExitCodes.Refused, $"{resource} is not running.", $"See 'mkctl why {resource}'.");
    }
}
