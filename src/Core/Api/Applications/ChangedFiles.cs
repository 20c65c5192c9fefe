using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.Applications;

/// <summary>The Files that have changed since a running instance read them. Pure.</summary>
internal sealed class ChangedFiles(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
{
    /// <summary>The annotation of a resource that notices changes of its Files by itself.</summary>
    public const string SelfReloading = "files/reloads";

    public IReadOnlyList<V1.Object> Files { get; } =
    [
        .. from file in record is { State: RecordedState.Started, FileVersions.Count: > 0 }
               && snapshot.DeclarationOf(at.Resource)?.Metadata.Annotations.ContainsKey(SelfReloading) == false
               ? snapshot.FilesOf(at.Resource)
               : []
           where record.FileVersions.TryGetValue(file.Name(), out var read)
               && read != Fingerprints.VersionOf(file, snapshot)
           orderby file.Name()
           select file,
    ];

    /// <summary>Gets the most that one of them asks for.</summary>
    public OnChange Action => Files.Select(file => file.File.OnChange).Append(OnChange.Report).Max();

    /// <summary>Gets what tells one change from the next, so that a failed attempt is not repeated.</summary>
    public ulong Versions =>
        Fingerprints.Of($"{Action}", Files.Select(file => $"{Fingerprints.VersionOf(file, snapshot)}"));

    public void AddTo(InstanceStatus status)
    {
        status.ChangedFiles.Add(Files.Select(file => file.Name()));
        if (Action != OnChange.Report)
        {
            var failure = snapshot.Reports.GetValueOrDefault(at.Node)?.ReloadFailures.GetValueOrDefault(at.Resource);
            status.ReloadFailure = failure?.Versions == Versions ? failure.Reason : "";
            status.ReloadDue = status.ReloadFailure.Length == 0;
        }
    }
}
