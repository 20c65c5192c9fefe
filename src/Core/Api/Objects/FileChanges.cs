using Microkernel.Api.Applications;
using Microkernel.Api.Planning;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>What a change of the configuration means for Files and for what needs them. Pure.</summary>
internal static class FileChanges
{
    /// <summary>The Files that hosts have to write for it.</summary>
    public static IEnumerable<Object> Rewritten(ClusterSnapshot before, ClusterSnapshot after) =>
        after.OfKind(Object.SpecOneofCase.File)
            .Where(file => !file.File.Equals(before.Find(Object.SpecOneofCase.File, file.Name())?.File) ||
                (file.File.Secret is { } secret && Sealed(before, secret) != Sealed(after, secret)));

    /// <summary>Says what people may not expect of a change.</summary>
    public static IReadOnlyList<V1.FieldWarning> Check(ClusterSnapshot before, ClusterSnapshot after)
    {
        var rewritten = Rewritten(before, after).ToList();
        var resources = after.OfKind(Object.SpecOneofCase.Resource);
        return
        [
            .. from file in rewritten
               from resource in resources
               where after.FilesOf(resource.Name()).Contains(file)
                   && InstanceNameChanges.MayBeActive(before, resource.Name())
                   && !resource.Metadata.Annotations.ContainsKey(ChangedFiles.SelfReloading)
                   && file.File.OnChange <= V1.OnChange.Report
               select file.Warning(
                   $"{resource.Name()} is not restarted for it, and keeps what it has read. "
                   + $"To have it read the file: mkctl restart {resource.Name()}, or mkctl reload {resource.Name()}"),
            .. from node in after.OfKind(Object.SpecOneofCase.Node)
               where rewritten.Count > 0 && after.IsInMaintenance(node.Name())
               select node.Warning("no File is written there until the maintenance ends"),
            .. from file in before.OfKind(Object.SpecOneofCase.File)
               where after.Find(Object.SpecOneofCase.File, file.Name()) is null
               from resource in resources
               where resource.Resource.Parameters.Values.Contains(file.File.Path)
               select file.Warning(
                   $"{file.File.Path} stays on the hosts as long as a parameter of {resource.Name()} names it"),
        ];
    }

    private static string? Sealed(ClusterSnapshot snapshot, V1.SecretReference reference) =>
        snapshot.Find(Object.SpecOneofCase.Secret, reference.Secret)?.Secret.Values.GetValueOrDefault(reference.Key);
}
