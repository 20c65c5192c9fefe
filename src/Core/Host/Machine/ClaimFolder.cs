using Microkernel.Kernel.Claiming;

namespace Microkernel.Core.Machine;

/// <summary>A folder in the runtime directory. A claim ends with the boot, so nothing is flushed to a disk.</summary>
internal sealed class ClaimFolder(string path) : IClaimFolder
{
    private const string Extension = ".claim";

    public Dictionary<string, byte[]> ReadAll() => Directory.Exists(path)
        ? Directory.GetFiles(path, "*" + Extension)
            .ToDictionary(file => Path.GetFileNameWithoutExtension(file), File.ReadAllBytes)
        : [];

    public void Write(string instance, byte[]? content)
    {
        Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        var file = Path.Combine(path, instance + Extension);
        if (content is null)
        {
            File.Delete(file);
            return;
        }

        File.WriteAllBytes(file + ".new", content);
        File.Move(file + ".new", file, overwrite: true);
    }
}
