using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary>Asks the hosts of a pool about an image, before anything is declared that needs it.</summary>
internal sealed class HostImages(CommandSession session, Pool pool)
{
    /// <summary>Returns the first node that has the image.</summary>
    /// <exception cref="CommandFailure">None has it, or it is larger than the disk.</exception>
    public async Task<string> FindAsync(string path, long diskMiB, CancellationToken cancellation)
    {
        var refusals = new List<string>();
        foreach (var node in pool.Nodes)
        {
            var answer = await StorageCalls.TryInstructAsync(session, Request(node, path), cancellation);
            if (answer.Succeeded)
            {
                return long.Parse(answer.Reason, CultureInfo.InvariantCulture) <= diskMiB
                    ? node
                    : throw CommandFailure.Usage("--disk", $"{diskMiB}M", $"at least {answer.Reason}M for {path}");
            }

            refusals.Add($"{node}: {answer.Reason}");
        }

        throw new CommandFailure(
            ExitCodes.Refused, $"No host of {pool.Name} can use the image; nothing was changed.",
            "Copy it to one of them, and give its path there.", refusals);
    }

    /// <summary>Returns the size of the disk in a node's image, in MiB.</summary>
    public async Task<long> MeasureAsync(string node, string path, CancellationToken cancellation) => long.Parse(
        (await StorageCalls.InstructAsync(session, Request(node, path), cancellation)).Reason,
        CultureInfo.InvariantCulture);

    public async Task RequireEverywhereAsync(string path, CancellationToken cancellation)
    {
        foreach (var node in pool.Nodes)
        {
            await StorageCalls.InstructAsync(session, Request(node, path), cancellation);
        }
    }

    private InstructResourceRequest Request(string node, string path) =>
        new() { Node = node, Resource = pool.Name, Command = "admin-measure", Arguments = { ["image"] = path } };
}
