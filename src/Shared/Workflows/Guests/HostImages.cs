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
            var answer = await cluster.InstructAsync(Request(node, path, mustBoot: mustBoot), cancellation);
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
        string volume, string field, string node, string path, CancellationToken cancellation, bool isRaw = false,
        bool mustBoot = false)
    {
        var sizeMiB = await MeasureAsync(field, Request(node, path, isRaw, mustBoot), cancellation);
        var parameters = GuestObjects.Disk(pool.Name, $"{sizeMiB}M");
        parameters["image"] = path;
        parameters["source"] = node;
        if (isRaw)
        {
            parameters["image-format"] = "raw";
        }

        return StorageObjects.Volume(volume, parameters);
    }

    /// <summary>Returns the size of the disk in a node's image, in MiB.</summary>
    public Task<long> MeasureAsync(string field, string node, string path, CancellationToken cancellation) =>
        MeasureAsync(field, Request(node, path), cancellation);

    private async Task<long> MeasureAsync(string field, InstructResourceRequest request, CancellationToken cancellation)
    {
        var answer = await cluster.InstructAsync(request, cancellation);
        return answer.Succeeded
            ? SizeIn(answer, field, request.Node)
            : throw Mistakes.Failed(field, $"{request.Node}: {answer.Reason}");
    }

    /// <summary>Returns the text of a node's file that describes a guest.</summary>
    public async Task<string> DescribeAsync(string node, string path, CancellationToken cancellation)
    {
        var request = new InstructResourceRequest { Node = node, Resource = pool.Name, Command = "admin-describe" };
        request.Arguments["path"] = path;
        var answer = await cluster.InstructAsync(request, cancellation);
        return answer.Results.GetValueOrDefault("text")
            ?? throw Mistakes.Failed("path", $"{node}: {(answer.Succeeded ? "its driver is too old" : answer.Reason)}");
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

    private InstructResourceRequest Request(string node, string path, bool isRaw = false, bool mustBoot = false)
    {
        var arguments = new Dictionary<string, string>
        {
            ["image"] = path,
            ["image-format"] = isRaw ? "raw" : "",
            ["boots"] = mustBoot ? "true" : "",
        };
        var request = new InstructResourceRequest { Node = node, Resource = pool.Name, Command = "admin-measure" };
        request.Arguments.Add(arguments.Where(one => one.Value.Length > 0).ToDictionary());
        return request;
    }
}
