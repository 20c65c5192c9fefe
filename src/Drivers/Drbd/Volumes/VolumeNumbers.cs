using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Gives each volume of the cluster a number, from which its minor and port follow.</summary>
/// <remarks>One key of the store has a line for each number: the volume's name, or nothing where it is free.</remarks>
internal sealed class VolumeNumbers(IDriverSession session)
{
    public const int Count = 400;

    /// <summary>Returns the lines with the volume in the first free one, unless it has one. Pure.</summary>
    public static string[] With(string[] lines, string volume) => Array.IndexOf(lines, "") switch
    {
        _ when lines.Contains(volume) => lines,
        >= 0 and var free => [.. lines[..free], volume, .. lines[(free + 1)..]],
        _ when lines.Length < Count => [.. lines, volume],
        _ => throw new ResourceActionException($"the cluster has {Count} volumes already, which is the limit"),
    };

    public async Task<int> TakeAsync(string volume, CancellationToken deadline) =>
        Array.IndexOf(await ChangeAsync(lines => With(lines, volume), deadline), volume);

    public Task ReleaseAsync(string volume, CancellationToken deadline) =>
        ChangeAsync(lines => [.. lines.Select(line => line == volume ? "" : line)], deadline);

    private async Task<string[]> ChangeAsync(Func<string[], string[]> change, CancellationToken deadline)
    {
        var stored = await new StoredText(session, "drbd/volumes")
            .ChangeAsync(text => string.Join('\n', change(text.Split('\n'))), deadline);
        return stored.Split('\n');
    }
}
