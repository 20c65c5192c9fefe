using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>
/// Serves a guest's disks until this host has filled a new volume from each. The volumes' own driver copies them,
/// because only it can end that when a volume has to stop. The copies count only if this ends without a failure.
/// </summary>
internal sealed class ExportRun(
    string id, GuestSpec guest, string node, Func<CancellationToken, Task<GetFactsResponse>> facts, TimeProvider time)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    /// <summary>Enough for a job to pass to another node. One that was cancelled never declares its volumes.</summary>
    private static readonly TimeSpan DeclarationTimeout = TimeSpan.FromMinutes(3);

    private string Folder => $"{GuestExports.Folder}/{id}";

    /// <param name="run">Reads the guest.</param>
    /// <param name="open">Is told the moment when the files are there.</param>
    /// <param name="ended">Cuts it off.</param>
    public async Task<Consistency> RunAsync(BackupRun run, Action<DateTimeOffset> open, CancellationToken ended)
    {
        Directory.CreateDirectory(Folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        try
        {
            return (await run.ReadAsync(Offer, ended)).Consistency;
        }
        finally
        {
            Directory.Delete(Folder, recursive: true);
        }

        BackupPass[] Offer(string volume, DateTimeOffset moment)
        {
            var path = GuestExports.PathOf(id, volume);
            WholeFile.Write(path, $"{VolumeHooks.BytesOf(volume)} {run.Source.AddressOf(volume)}");
            if (volume == guest.Volumes[^1])
            {
                open(moment);
            }

            return [new(cut => AwaitCopyAsync(path, cut), ReadPercent: null)];
        }
    }

    private async Task AwaitCopyAsync(string image, CancellationToken ended)
    {
        var (begun, wasDeclared) = (time.GetTimestamp(), false);
        while (true)
        {
            var now = await TryFactsAsync(ended);
            var own = now?.Hosts.FirstOrDefault(host => host.Name == node)?.Attributes;
            if (now?.Resources.FirstOrDefault(one => one.Parameters.GetValueOrDefault("image") == image) is { } copy)
            {
                if (own?.GetValueOrDefault($"volume:{copy.Name}")?.Split(' ') is [_, _, "complete"])
                {
                    return;
                }

                wasDeclared = true;
            }
            else if (now is not null && (wasDeclared || time.GetElapsedTime(begun) > DeclarationTimeout))
            {
                throw new ResourceActionException("no volume is being filled from it");
            }

            await Task.Delay(LookInterval, time, ended);
        }
    }

    /// <summary>A core that restarts does not interrupt the copy.</summary>
    private async Task<GetFactsResponse?> TryFactsAsync(CancellationToken ended)
    {
        try
        {
            return await facts(ended);
        }
        catch (ResourceActionException)
        {
            return null;
        }
    }
}
