using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Asks the hosts of a pool about an image, before anything is declared that needs it.</summary>
public sealed class HostImages(IClusterReader cluster, Pool pool)
{
    /// <summary>Returns a node that has the image, preferably the one that was called.</summary>
    /// <exception cref="MistakeException">None has it, or it is larger than the disk.</exception>
    public async Task<string> FindAsync(string path, long diskMiB, bool mustBoot, CancellationToken cancellation)
    {
        var refusals = new List<string>();
        foreach (var node in pool.Serving.OrderBy(node => node != pool.Status.Node))
        {
            var request = Request(node, path);
            if (mustBoot)
            {
                request.Arguments["boots"] = "true";
            }

            var answer = await cluster.InstructAsync(request, cancellation);
            if (answer.Succeeded)
            {
                var sizeMiB = SizeIn(answer, "image", node);
                return sizeMiB <= diskMiB
                    ? node
                    : throw Mistakes.Invalid("disks[0].size", $"{diskMiB}M", $"at least {sizeMiB}M for {path}");
            }

            refusals.Add($"{node}: {answer.Reason}");
        }

        throw Mistakes.Refused(
            "image", $"No host of {pool.Name} can use the image",
            "Copy it to one of them, and give its path there.", [.. refusals]);
    }

    /// <summary>Returns the objects of a guest's volume that is a copy of a node's image.</summary>
    public async Task<V1.Object[]> VolumeFromAsync(
        string volume, string field, string node, string path, CancellationToken cancellation)
    {
        var parameters = GuestObjects.Disk(pool.Name, $"{await MeasureAsync(field, node, path, cancellation)}M");
        parameters["image"] = path;
        parameters["source"] = node;
        return StorageObjects.Volume(volume, parameters);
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
        foreach (var node in pool.Running)
        {
            await MeasureAsync(field, node, path, cancellation);
        }
    }

    private static long SizeIn(InstructResourceResponse answer, string field, string node) =>
        answer.ImageSizeMiB()
        ?? throw Mistakes.Failed(field, $"{node}: the driver answered '{answer.Reason}': expected a size in MiB");

    private InstructResourceRequest Request(string node, string path) =>
        new() { Node = node, Resource = pool.Name, Command = "admin-measure", Arguments = { ["image"] = path } };
}
