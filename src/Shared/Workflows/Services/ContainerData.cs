using System.Text.RegularExpressions;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>Where a container keeps its data.</summary>
/// <param name="Resource">The file system.</param>
/// <param name="Directory">The container's own directory on it.</param>
/// <param name="Objects">What declares a new volume.</param>
internal sealed partial record ContainerData(string Resource, string Directory, Object[] Objects)
{
    /// <summary>Returns null for a container without a volume.</summary>
    public static ContainerData? Of(ContainerRecipe recipe, IReadOnlyList<Object> all, GetStatusResponse status)
    {
        if (recipe.Volume.Length == 0)
        {
            return null;
        }

        var volume = recipe.Volume;
        Object[] objects = [];
        if (volume.Split(':') is [var pool, var size])
        {
            volume = $"{recipe.Name}-data";
            objects = NewVolume.Expand(
                new() { Name = volume, Pool = pool, Size = size, Directory = $"/srv/{volume}" },
                Storage.Of(all, status));
        }

        var mount = all.Concat(objects).FirstOrDefault(one => one.Resource?.Agent == "ocf:heartbeat:Filesystem"
                && (one.Name() == volume || one.Name() == $"{volume}-files"))
            ?? throw Mistakes.Invalid(
                "volume", volume, "POOL:SIZE, a volume that has a directory, or a resource of the agent Filesystem");
        var directory = $"{mount.Resource.Parameters.GetValueOrDefault("directory")?.TrimEnd('/')}/{recipe.Name}";
        return IsPlainPath(directory)
            ? new(mount.Name(), directory, objects)
            : throw Mistakes.Invalid("volume", volume, "one whose directory has no blanks or special characters");
    }

    /// <summary>Returns what a group needs to use it. Its failures do not move a volume that others use.</summary>
    public Object[] ObjectsFor(string group, IEnumerable<Object> all)
    {
        var needs = StorageObjects.Needs(group, Resource);
        if (all.Any(one => one.Colocation?.With == Resource || one.Group?.Members.Contains(Resource) == true))
        {
            needs.Single(one => one.Colocation is not null).Colocation.Influence = false;
        }

        return [.. Objects, .. needs];
    }

    /// <summary>Whether a path can stand in the agents' options and in a script as it is.</summary>
    public static bool IsPlainPath(string path) => PlainPath().IsMatch(path);

    [GeneratedRegex(@"^/[\w./+-]+\z")]
    private static partial Regex PlainPath();
}
