using System.Globalization;
using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>Reads the results of agents' commands.</summary>
public static class CommandResults
{
    /// <summary>Of <c>admin-measure</c>: the size of the disk in an image; null if the answer has none.</summary>
    public static long? ImageSizeMiB(this InstructResourceResponse answer) =>
        long.TryParse(answer.Result("size-mib"), CultureInfo.InvariantCulture, out var size) ? size : null;

    /// <summary>Of a pool's <c>test</c>: a path of the disk that survives a boot; null if it has none.</summary>
    public static string? LastingDiskPath(this InstructResourceResponse answer) =>
        answer.Result("disk") is { } path && path.StartsWith("/dev/disk/", StringComparison.Ordinal) ? path : null;

    /// <summary>Of <c>admin-outdate</c>: the copy is marked.</summary>
    public static bool IsOutdated(this InstructResourceResponse answer) => answer.Result("copy") == "outdated";

    /// <summary>Of <c>admin-outdate</c>: the copy is not marked, because it is still connected to its peer.</summary>
    public static bool IsStillConnected(this InstructResourceResponse answer) => answer.Result("copy") == "connected";

    /// <summary>A driver or core of 0.4.0 has no results, and passes a command's only one as the reason.</summary>
    private static string? Result(this InstructResourceResponse answer, string name) =>
        answer.Succeeded ? answer.Results.GetValueOrDefault(name, answer.Reason) : null;
}
