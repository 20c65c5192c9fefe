using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a copy of an existing libvirt guest on replicated volumes.</summary>
internal static class AdoptedGuest
{
    public static async Task<IReadOnlyList<V1.Object>> ExpandAsync(
        AdoptedGuestRecipe recipe, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        var definition = LibvirtDefinition.Read(recipe.Definition);
        var name = Storage.CheckName(recipe.Name.Length > 0 ? recipe.Name : definition.Name);
        var pool = storage.PoolNamed(recipe.Pool);
        if (!pool.Nodes.Contains(recipe.Source))
        {
            throw Mistakes.Invalid("source", recipe.Source, string.Join(" or ", pool.Nodes));
        }

        storage.RequireDriver("libvirt", pool.RequireServing().Running);
        var volumes = definition.Images.Select((_, index) => $"{name}-disk{index}").ToList();
        var parameters = definition.Parameters;
        parameters["volumes"] = string.Join(',', volumes);
        var objects = GuestObjects.Guest(name, parameters).Concat(GuestObjects.Hosts(storage.All, pool.Nodes)).ToList();
        var images = new HostImages(cluster, pool);
        foreach (var (volume, image) in volumes.Zip(definition.Images))
        {
            objects.AddRange(await images.VolumeFromAsync(volume, "definition", recipe.Source, image, cancellation));
        }

        storage.RequireNew(objects, mayReuse: false);
        storage.Accommodate(objects);
        return objects;
    }
}
