namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Replaces a file so that a power cut leaves the old contents or the new ones.</summary>
internal static class DurableFile
{
    public static void Replace(string path, byte[] contents, UnixFileMode mode)
    {
        var draft = path + ".microkernel-new";
        var create = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, UnixCreateMode = mode };
        using (var stream = new FileStream(draft, create))
        {
            // The umask has narrowed it.
            File.SetUnixFileMode(stream.SafeFileHandle, mode);
            stream.Write(contents);
            stream.Flush(flushToDisk: true);
        }

        File.Move(draft, path, overwrite: true);
    }
}
