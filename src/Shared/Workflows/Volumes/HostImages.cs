using System.Globalization;
using Microkernel.V1;

namespace Microkernel.Workflows.Volumes;

/// <summary>Asks the hosts of a pool about an image, before anything is declared that needs it.</summary>
public sealed class HostImages(IClusterReader cluster, Pool pool)
{
    /// <summary>Returns the first node that has the image.</summary>
    /// <exception cref="MistakeException">None has it, or it is larger than the disk.</exception>
    public async Task<string> FindAsync(string path, long diskMiB, CancellationToken cancellation)
    {
        var refusals = new List<string>();
        foreach (var node in pool.Nodes)
        {
            var answer = await cluster.InstructAsync(Request(node, path), cancellation);
            if (answer.Succeeded)
            {
                return SizeIn(answer, "image", node) <= diskMiB
                    ? node
                    : throw Mistakes.Invalid("disks[0].size", $"{diskMiB}M", $"at least {answer.Reason}M for {path}");
            }

            refusals.Add($"{node}: {answer.Reason}");
        }

        throw Mistakes.Refused(
            "image", $"No host of {pool.Name} can use the image",
            "Copy it to one of them, and give its path there.", [.. refusals]);
    }

    /// <summary>Returns the size of the disk in a node's image, in MiB.</summary>
    public async Task<long> MeasureAsync(string field, string node, string path, CancellationToken cancellation)
    {
        var answer = await cluster.InstructAsync(Request(node, path), cancellation);
        return answer.Succeeded
            ? SizeIn(answer, field, node)
            : throw Mistakes.Failed(field, $"{node}: {answer.Reason}");
    }

    public async Task RequireEverywhereAsync(string field, string path, CancellationToken cancellation)
    {
        foreach (var node in pool.Nodes)
        {
            await MeasureAsync(field, node, path, cancellation);
        }
    }

    private static long SizeIn(InstructResourceResponse answer, string field, string node) =>
        long.TryParse(answer.Reason, CultureInfo.InvariantCulture, out var size)
            ? size
            : throw Mistakes.Failed(field, $"{node}: the driver answered '{answer.Reason}': expected a size in MiB");

    private InstructResourceRequest Request(string node, string path) =>
        new() { Node = node, Resource = pool.Name, Command = "admin-measure", Arguments = { ["image"] = path } };
}
