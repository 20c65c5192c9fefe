using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// The positive promotion scores that one monitor gives to other nodes. The cluster gets them when the monitor has
/// ended: PAF scores the replicas before the primary itself, and a plan made in between would move the role.
/// </summary>
/// <remarks>ClusterTools/cluster.sh puts such scores into a folder, for as long as that exists.</remarks>
internal sealed class HeldScores : IDisposable
{
    private readonly string _folder;
    private readonly Dictionary<string, string> _environment;

    private HeldScores(string folder, Dictionary<string, string> environment) =>
        (_folder, _environment) = (folder, environment);

    /// <summary>Makes the folder and names it in the agent's environment; null if nothing is to be held.</summary>
    public static HeldScores? Begin(ResourceOperation operation, string root, Dictionary<string, string> environment)
    {
        if (operation.Action != ResourceAction.Monitor || operation.Meta.GetValueOrDefault("promotable") != "true")
        {
            return null;
        }

        try
        {
            var folder = Directory.CreateDirectory(Path.Combine(root, "held", $"{Guid.NewGuid():N}")).FullName;
            environment["MICROKERNEL_OCF_HELD"] = folder;
            return new HeldScores(folder, environment);
        }
        catch (IOException)
        {
            // A full file system must not fail a monitor.
            return null;
        }
    }

    /// <summary>Sets the scores, after everything else that the agent has set.</summary>
    public async Task ReleaseAsync(CancellationToken cancellationToken)
    {
        if (!TryDelete(recursive: false))
        {
            await Tool.RunAsync(
                new ToolRun
                {
                    Path = "/bin/sh",
                    Arguments = ["-c", ". \"$0\"; release_scores", Path.Combine(ClusterFolder.Tools, "cluster.sh")],
                    Environment = _environment,
                },
                cancellationToken);
        }
    }

    /// <summary>Drops the scores of a monitor that was broken off; the next one sets them again.</summary>
    public void Dispose()
    {
        if (Directory.Exists(_folder))
        {
            TryDelete(recursive: true);
        }
    }

    private bool TryDelete(bool recursive)
    {
        try
        {
            Directory.Delete(_folder, recursive);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
