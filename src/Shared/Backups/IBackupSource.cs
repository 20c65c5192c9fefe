namespace Microkernel.Backups;

/// <summary>What the file systems in a backup are like.</summary>
internal enum Consistency
{
    /// <summary>As after a power cut.</summary>
    Crash,

    Frozen,

    /// <summary>As the guest left them when it stopped.</summary>
    Stopped,
}

/// <summary>Volumes as they were at one moment, for as long as a backup takes.</summary>
internal interface IBackupSource
{
    /// <summary>Fixes the moment. <see cref="EndAsync"/> follows, even if this fails.</summary>
    Task<Consistency> BeginAsync(CancellationToken ended);

    /// <summary>Returns the name by which qemu-img reads a volume as a raw disk.</summary>
    string AddressOf(string volume);

    long BytesOf(string volume);

    /// <summary>Returns a command that prints the whole of a volume, or fails.</summary>
    string[] ReaderOf(string volume);

    /// <summary>Is called several times a second, and after the last read.</summary>
    /// <exception cref="Driver.ResourceActionException">The backup must end at once, and is worthless.</exception>
    Task TendAsync();

    Task EndAsync();
}
