using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Finds the volumes of a pool that wait for a lost disk or host.</summary>
public static class PoolResolution
{
    /// <summary>Returns those that wait on the host that is kept.</summary>
    /// <exception cref="MistakeException">That host lacks its disk, or the other one has its own.</exception>
    public static List<string> WaitingIn(Storage storage, ResolvePoolJob resolve)
    {
        var pool = storage.PoolNamed(resolve.Pool);
        if (!pool.Serving.Contains(resolve.Keep))
        {
            throw Mistakes.Invalid("keep", resolve.Keep, $"a host on which {pool.Name} runs with its disk");
        }

        if (pool.Serving.FirstOrDefault(node => node != resolve.Keep) is { } other)
        {
            throw Mistakes.Refused(
                "", $"{other} has its disk of {pool.Name}, which may hold newer data",
                "Let the volumes run on both hosts, and restore the network between them.");
        }

        var host = storage.Status.Nodes.First(node => node.Name == resolve.Keep);
        return
        [
            .. storage.VolumesIn(pool.Name).Select(volume => volume.Name())
                .Where(name => host.EffectiveVolume(name) is not null && !host.MayPromote(name)),
        ];
    }
}
