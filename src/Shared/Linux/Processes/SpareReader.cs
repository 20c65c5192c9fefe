using Microsoft.Win32.SafeHandles;

namespace Microkernel.Linux;

/// <summary>
/// A process that empties a pipe once this one no longer does. Without a reader, an agent or a daemon that writes to
/// the output it inherited would be ended by SIGPIPE when the driver ends.
/// </summary>
internal sealed class SpareReader : IDisposable
{
    /// <summary>
    /// Waits until its input is closed, by us or by our death, and ends with the pipe's last writer. It opens the pipe
    /// again since our end does not block.
    /// </summary>
    private static readonly ToolRun Reader = new()
    {
        Path = "/bin/sh",
        Arguments = ["-c", "read -r _; exec cat </proc/self/fd/1 >/dev/null 2>&1", "microkernel-output"],
    };

    private readonly ToolPipe _input = ToolPipe.ToChild();

    /// <summary>Starts it for the reading end of a pipe.</summary>
    public SpareReader(SafePipeHandle pipe)
    {
        try
        {
            _ = ChildReaper.Shared.Start(Reader, Reader.Environment, _input.ChildHandle, pipe, pipe);
        }
        catch (ToolStartException)
        {
            // No shell, as in a bare container: the pipe is read for as long as this process lives.
        }
        _input.CloseChildHandle();
    }

    /// <summary>Lets it begin to read.</summary>
    public void Dispose() => _input.Dispose();
}
