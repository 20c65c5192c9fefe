using System.Collections.Concurrent;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Copies UEFI's variables and the TPM between libvirt's files and the state volume (ADR 0069).</summary>
internal sealed class MachineState(GuestFiles files)
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode Passable =
        Private | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly HostTool Chown = new("chown", "coreutils", TimeSpan.FromMinutes(1));

    private readonly ConcurrentDictionary<string, Copy> _copies = [];

    public static string VariablesOf(Guid guest) => $"/var/lib/libvirt/qemu/nvram/{guest}_VARS.fd";

    /// <summary>Replaces this host's files by those of the volume, which is open.</summary>
    public async Task LoadAsync(GuestProcess guest, string volume, CancellationToken deadline)
    {
        try
        {
            await using var device = Open(volume);
            var contents = StateSlots.Read(device);
            Delete(guest);
            foreach (var (path, content) in PathsOf(guest).Zip(contents).Where(one => one.Second.Length > 0))
            {
                MakeFolder(Path.GetDirectoryName(path)!);
                files.Write(path, content);
            }
        }
        catch (Exception e) when (e is IOException or InvalidDataException)
        {
            throw new ResourceActionException($"the state of {guest.Name} cannot be read from {volume}: {e.Message}");
        }

        if (Directory.Exists(TpmFolderOf(guest)))
        {
            await Chown.RunAsync(deadline, "--recursive", $"{LibvirtUsers.Swtpm}:", $"{TpmFolderOf(guest)}/tpm2");
        }
    }

    /// <summary>Saves each change from now on. The guest runs here. Returns why the last save failed.</summary>
    public string? Follow(GuestProcess guest, string volume, IDriverSession session)
    {
        var copy = new Copy(guest, volume);
        if (_copies.TryAdd(guest.Name, copy))
        {
            files.Write(files.StateMarkOf(guest.Name), []);
            _ = Task.Run(() => WatchAsync(copy, session));
        }

        return _copies.GetValueOrDefault(guest.Name)?.Failure;
    }

    /// <summary>Saves the last changes of a guest that this driver or an earlier one has followed.</summary>
    public void Finish(GuestProcess guest, string? volume)
    {
        _copies.TryRemove(guest.Name, out var copy);
        copy?.Save(isLast: true);
        if (File.Exists(files.StateMarkOf(guest.Name)))
        {
            if (copy is null && volume is not null)
            {
                new Copy(guest, volume).Save(isLast: true);
            }

            File.Delete(files.StateMarkOf(guest.Name));
        }
    }

    /// <summary>Removes this host's files, which hold the guest's keys.</summary>
    public static void Delete(GuestProcess guest)
    {
        if (File.Exists(VariablesOf(guest.Id)))
        {
            File.Delete(VariablesOf(guest.Id));
        }

        if (Directory.Exists(TpmFolderOf(guest)))
        {
            Directory.Delete(TpmFolderOf(guest), recursive: true);
        }
    }

    private static string TpmFolderOf(GuestProcess guest) => $"/var/lib/libvirt/swtpm/{guest.Id}";

    private static string[] PathsOf(GuestProcess guest) =>
        [VariablesOf(guest.Id), $"{TpmFolderOf(guest)}/tpm2/tpm2-00.permall"];

    private static FileStream Open(string volume) =>
        new(VolumeHooks.DeviceOf(volume), FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);

    private static void MakeFolder(string path)
    {
        if (!Directory.Exists(path))
        {
            MakeFolder(Path.GetDirectoryName(path)!);
            Directory.CreateDirectory(path).UnixFileMode = Passable;
        }
    }

    private async Task WatchAsync(Copy copy, IDriverSession session)
    {
        while (session.IsActive && !copy.HasEnded)
        {
            copy.Save(isLast: false);
            await Task.Delay(Interval);
        }

        _copies.TryRemove(KeyValuePair.Create(copy.Guest.Name, copy));
    }

    private sealed class Copy(GuestProcess guest, string volume)
    {
        private readonly Lock _lock = new();
        private DateTime[] _saved = [];

        public GuestProcess Guest => guest;

        public bool HasEnded { get; private set; }

        public string? Failure { get; private set; }

        public void Save(bool isLast)
        {
            lock (_lock)
            {
                DateTime[] times = [.. PathsOf(guest).Select(File.GetLastWriteTimeUtc)];
                if (!HasEnded && (isLast || !times.SequenceEqual(_saved)) && TryWrite())
                {
                    _saved = times;
                }

                HasEnded |= isLast;
            }
        }

        private bool TryWrite()
        {
            try
            {
                using var device = Open(volume);
                var stored = StateSlots.Read(device);
                var (first, second) = (ReadFiles(stored), ReadFiles(stored));
                // The firmware survives a power cut between any two writes, but not a mixture of two moments.
                if (!first[0].AsSpan().SequenceEqual(second[0]))
                {
                    return false;
                }

                StateSlots.Write(device, second);
                device.Flush(flushToDisk: true);
                Failure = null;
            }
            catch (Exception e) when (e is IOException or InvalidDataException or UnauthorizedAccessException)
            {
                Failure = e.Message;
            }

            return Failure is null;
        }

        /// <summary>A file that is missing never erases what is stored.</summary>
        private byte[][] ReadFiles(byte[][] stored) =>
            [.. PathsOf(guest).Zip(stored, (path, old) => File.Exists(path) ? File.ReadAllBytes(path) : old)];
    }
}
