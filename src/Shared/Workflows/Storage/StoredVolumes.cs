using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Finds the backups of volumes through the agent of a pool, since its hosts need no libvirt.</summary>
public sealed class StoredVolumes(Pool pool, IClusterReader cluster)
{
    /// <summary>The agent answers "NAME UNIX-TIME BYTES VERIFIED" for each path, and their "count".</summary>
    public async Task<IEnumerable<GuestBackup>> ListAsync(string node, string place, CancellationToken cancellation)
    {
        var request = new InstructResourceRequest { Node = node, Resource = pool.Name, Command = "admin-backups" };
        request.Arguments["place"] = place;
        var answer = await cluster.InstructAsync(request, cancellation);
        if (!answer.Succeeded || !answer.Results.ContainsKey("count"))
        {
            throw Mistakes.Failed("backup", $"{node}: {(answer.Succeeded ? "its driver is too old" : answer.Reason)}");
        }

        return
            from found in answer.Results
            where found.Key != "count"
            let words = found.Value.Split(' ')
            select new GuestBackup
            {
                Path = found.Key,
                Guest = string.Join(' ', words[..^3]),
                Time = new() { Seconds = long.Parse(words[^3], provider: null) },
                SizeBytes = long.Parse(words[^2], provider: null),
                Verified = bool.Parse(words[^1]),
            };
    }
}
