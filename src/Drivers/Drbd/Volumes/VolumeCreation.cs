using System.Text;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Gives a new volume its first content, and keeps both hosts from using it before.</summary>
internal sealed class VolumeCreation(string name, DrbdParts parts, IDriverSession session)
{
    private static readonly TimeSpan UnmapPatience = TimeSpan.FromMinutes(1);

    private readonly StoredText _stored = new(session, $"drbd/content/{name}");

    /// <summary>Whether it may lack its content. A file, so that a restarted driver knows without the store.</summary>
    public bool IsPending => File.Exists(PendingMark);

    /// <summary>The last step that this instance of the driver has completed.</summary>
    public CreationStep Last { get; private set; }

    private string PendingMark => $"{parts.StateFolder}/{name}.unfilled";

    private string NoteFile => $"{parts.DataFolder}/{name}.creation";

    /// <summary>Comes before a copy is allocated, or given to DRBD.</summary>
    public async Task PrepareAsync(CancellationToken deadline)
    {
        File.Delete(PendingMark);
        if (await _stored.ReadAsync(deadline) != CreationPolicy.Filled)
        {
            WholeFile.Write(PendingMark, "");
            await ForgetErasingAsync(deadline);
        }
    }

    /// <summary>Erases a copy that DRBD has never had, if its disk is quick at that. DRBD would be slower.</summary>
    public async Task TryEraseAsync(string disk, long sizeMiB, CancellationToken deadline)
    {
        if (IsPending && await Eraser.TryUnmapAsync(disk, sizeMiB, UnmapPatience, deadline))
        {
            await ErasingOn(session.Node).WriteAsync($"{sizeMiB}", deadline);
        }
    }

    public Task ForgetErasingAsync(CancellationToken deadline) => ErasingOn(session.Node).WriteAsync("", deadline);

    /// <summary>Allows it to be filled, should both copies be blank.</summary>
    public async Task ForgetAsync(CancellationToken deadline)
    {
        await _stored.WriteAsync("", deadline);
        await ForgetErasingAsync(deadline);
        if (File.Exists(NoteFile))
        {
            File.Delete(NoteFile);
        }
    }

    public async Task AdvanceAsync(
        VolumeTasks tasks, DrbdResource resource, Action<string> progress, CancellationToken ended)
    {
        // The look that has asked for this may be older than the last step.
        tasks = tasks with { State = await parts.Module.LookAsync(name, ended) ?? tasks.State };
        var attempt = await _stored.ReadAsync(ended);
        var noted = File.Exists(NoteFile) ? await File.ReadAllTextAsync(NoteFile, ended) : "";
        // One that is in use has its content, whatever a restored store says.
        var step = !IsPending && tasks.State.IsUpToDate
            ? CreationStep.Finish
            : CreationPolicy.Next(attempt, noted, tasks.State, tasks.IsSource, tasks.Volume.CreatesAlone);
        if (tasks.State.IsNewEverywhere && !IsPending)
        {
            WholeFile.Write(PendingMark, "");
        }

        if (step is CreationStep.Begin or CreationStep.BeginAlone or CreationStep.Repeat)
        {
            Last = CreationStep.Wait;
            var content = await FirstContent.PrepareAsync(tasks.Volume, tasks.DeviceMiB, ended);
            progress("0 erasing");
            if (step != CreationStep.Repeat)
            {
                var isAlone = step == CreationStep.BeginAlone;
                var nodes = isAlone ? [resource.Node] : resource.Spec.Hosts.Select(host => host.Node);
                content.IsErased = await AreErasedAsync(nodes, tasks.DeviceMiB, ended);
                attempt = await BeginAsync(resource, isAlone, ended);
            }

            await FillAsync(content, resource, progress, ended);
            Note(CreationPolicy.Completed(attempt));
            step = CreationStep.Finish;
        }

        if (step == CreationStep.Wait && tasks.State.IsInSync && tasks.State.Connections[0].PeerRole != "Primary")
        {
            // The other host records the end just after its demotion, which is the last event that this one sees.
            await Task.Delay(TimeSpan.FromSeconds(1), ended);
            step = await _stored.ReadAsync(ended) == CreationPolicy.Filled ? CreationStep.Finish : step;
        }

        if (step == CreationStep.Finish)
        {
            await _stored.WriteAsync(CreationPolicy.Filled, ended);
            parts.Module.ForgetReading();
            File.Delete(PendingMark);
        }

        Last = step;
    }

    /// <summary>Holds how many MiB of a node's new copy are zeros.</summary>
    private StoredText ErasingOn(string node) => new(session, $"drbd/erased/{name}/{node}");

    private async Task<bool> AreErasedAsync(IEnumerable<string> nodes, long sizeMiB, CancellationToken ended) =>
        (await Task.WhenAll(nodes.Select(node => ErasingOn(node).ReadAsync(ended))))
        .All(erased => erased == $"{sizeMiB}");

    private async Task<string> BeginAsync(DrbdResource resource, bool isAlone, CancellationToken ended)
    {
        var attempt = $"{Guid.NewGuid():N}";
        Note(attempt);
        await _stored.WriteAsync(attempt, ended);
        await (isAlone
            ? parts.LocalNodeOf(resource).DeclareNewestAsync(ended)
            : DrbdParts.Drbdadm.RunAsync(ended, "new-current-uuid", "--clear-bitmap", $"{name}/0"));
        return attempt;
    }

    private async Task FillAsync(
        FirstContent content, DrbdResource resource, Action<string> progress, CancellationToken ended)
    {
        var local = parts.LocalNodeOf(resource);
        if (resource.Last is { IsPrimary: true })
        {
            // DRBD refuses while a tool of a killed driver is still writing.
            await local.DemoteAsync(ended);
        }

        await local.PromoteAsync(ended);
        await content.WriteAsync(RunningVolume.DeviceOf(resource), progress, ended);
        await local.DemoteAsync(ended);
    }

    private void Note(string text)
    {
        Directory.CreateDirectory(parts.DataFolder);
        // Not truncated first: a power cut must leave the old note or the new one.
        using var file = File.OpenWrite(NoteFile);
        file.Write(Encoding.ASCII.GetBytes(text));
        file.SetLength(text.Length);
        file.Flush(flushToDisk: true);
    }
}
