using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a group of an address and a service.</summary>
internal static class NewService
{
    public static V1.Object[] Expand(ServiceRecipe recipe, IReadOnlyList<V1.Object> all)
    {
        var address = $"{recipe.Name}-ip";
        var service = $"{recipe.Name}-service";
        V1.Object[] objects =
        [
            new() { Metadata = new() { Name = address }, Resource = NewAddress.ReadAddress(recipe.Address) },
            new() { Metadata = new() { Name = service }, Resource = new() { Agent = recipe.Agent } },
            new() { Metadata = new() { Name = recipe.Name }, Group = new() { Members = { address, service } } },
        ];
        NewNames.Require(all, objects);
        return objects;
    }
}
