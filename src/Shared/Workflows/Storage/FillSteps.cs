using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>
/// The steps of a job that fills new volumes, and then puts them to use in one change. Until then they have the job's
/// mark, by which <see cref="DisposalSteps"/> finds them if the job fails.
/// </summary>
internal abstract class FillSteps(Job job, JobCalls calls) : JobSteps
{
    private const string Unfinished = "unfinished";

    protected Job Job => job;

    protected JobCalls Calls => calls;

    protected JobCheckpoint Checkpoint => job.Checkpoint;

    /// <summary>The new volumes, in the order of the plan.</summary>
    protected List<string> New => [.. Checkpoint.Objects.Where(IsVolume).Select(one => one.Name())];

    public static bool IsVolume(V1.Object one) => one.Resource?.Agent == StorageObjects.VolumeAgent;

    public static bool IsMarked(V1.Object one, string mark) =>
        one.Resource is not null && one.Metadata.Annotations.GetValueOrDefault(Unfinished) == mark;

    protected static string NewMark() => $"{Guid.NewGuid():N}"[..12];

    /// <summary>Records the volumes and their constraints. With an empty mark they stay if the job fails.</summary>
    protected void Plan(IEnumerable<V1.Object> volumes, string mark)
    {
        Checkpoint.Mark = mark;
        Checkpoint.Objects.Add(volumes.Select(Marked));
        Note(job, Storage.NotesOn(Checkpoint.Objects));
    }

    protected V1.Object Marked(V1.Object one)
    {
        if (one.Resource is not null && Checkpoint.Mark.Length > 0)
        {
            one.Metadata.Annotations[Unfinished] = Checkpoint.Mark;
        }

        return one;
    }

    /// <summary>Creates those of some objects that an earlier attempt has not; returns null if that worked.</summary>
    protected async Task<JobStep?> CreateAsync(IEnumerable<V1.Object> objects, Storage storage)
    {
        var request = new ApplyRequest();
        foreach (var wanted in objects)
        {
            if (storage.All.FirstOrDefault(one => one.Title() == wanted.Title()) is not { } found)
            {
                request.Objects.Add(CreateOnly(wanted));
            }
            else if (!Equals(found.Resource?.Parameters, wanted.Resource?.Parameters)
                || IsMarked(found, Checkpoint.Mark) != IsMarked(wanted, Checkpoint.Mark))
            {
                return Changed(wanted.Name());
            }
        }

        if (request.Objects.Count > 0)
        {
            await calls.ApplyAsync(request);
        }

        return null;
    }

    protected static V1.Object CreateOnly(V1.Object wanted) =>
        new(wanted) { Metadata = { Revision = Defaults.CreateOnlyRevision } };

    protected async Task<JobStep> DeclareAsync(Storage storage)
    {
        job.Situation = $"'mkctl volume destroy' removes what is left of {string.Join(", ", New)}.";
        return await CreateAsync(Checkpoint.Objects, storage) ?? new JobStep.Enter(JobPhase.Writing);
    }

    /// <summary>Returns null when they are complete.</summary>
    protected async Task<JobStep?> AwaitVolumesAsync(string doing) =>
        StepAfter(doing, await calls.WaitAsync(Storage.GoalOf(Checkpoint.Objects)));

    /// <summary>Returns the new volumes without the mark, for the change that keeps them.</summary>
    /// <exception cref="MistakeException">One has been deleted.</exception>
    protected List<V1.Object> Finished(Storage storage)
    {
        var volumes = New.ConvertAll(name => storage.Find("volume", StorageObjects.VolumeAgent, name).Clone());
        volumes.ForEach(volume => volume.Metadata.Annotations.Remove(Unfinished));
        return volumes;
    }

    /// <summary>Whether an earlier attempt has made that change.</summary>
    protected bool AreKept(Storage storage) =>
        storage.All.Count(one => IsVolume(one) && New.Contains(one.Name()) && !IsMarked(one, Checkpoint.Mark))
        == New.Count;
}
