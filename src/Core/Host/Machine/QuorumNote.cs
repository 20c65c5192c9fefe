using System.Globalization;
using Microkernel.Kernel.Membership;

namespace Microkernel.Core.Machine;

/// <summary>A file in the runtime directory. Without it, a core counts a pair's turns from its own start.</summary>
internal sealed class QuorumNote(string path) : IQuorumNote
{
    public TimeSpan? Read() =>
        File.Exists(path) && long.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var ticks)
            ? TimeSpan.FromTicks(ticks)
            : null;

    public void Write(TimeSpan uptime)
    {
        try
        {
            File.WriteAllText(path + ".new", uptime.Ticks.ToString(CultureInfo.InvariantCulture));
            File.Move(path + ".new", path, overwrite: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A full file system must not keep this core from fencing.
        }
    }
}
