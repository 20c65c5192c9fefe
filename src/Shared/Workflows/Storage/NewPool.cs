using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a pool.</summary>
internal static class NewPool
{
    public static V1.Object[] Expand(PoolRecipe recipe, Storage storage)
    {
        var name = Storage.CheckName(recipe.Name);
        var hosts = RecipeHosts.Check(recipe.Hosts, storage.All, countMax: 2);
        var objects = StorageObjects.Pool(name, hosts);
        storage.RequireNew(objects, mayReuse: false);
        storage.RequireDriver("drbd", hosts.Select(host => host.Node));
        foreach (var (index, (node, disk, _)) in hosts.Index())
        {
            if (storage.Pools.FirstOrDefault(
                pool => pool.Declared.Resource.Parameters.GetValueOrDefault($"on.{node}.disk") == disk) is { } owner)
            {
                throw Mistakes.Refused(
                    $"hosts[{index}].disk", $"{disk} on {node} belongs to the pool {owner.Name}", "Take another disk.");
            }
        }

        return objects;
    }
}
