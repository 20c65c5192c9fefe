using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a storage appliance.</summary>
internal static class NewAppliance
{
    /// <summary>The array's device is named after it, and the kernel's names are short.</summary>
    private const int NameLengthMax = 28;

    private const int DisksMax = 16;

    public static IReadOnlyList<V1.Object> Expand(ApplianceRecipe recipe, IReadOnlyList<V1.Object> all, string password)
    {
        if (recipe.Name.Length > NameLengthMax)
        {
            throw Mistakes.Invalid("name", recipe.Name, $"at most {NameLengthMax} characters");
        }

        var (address, prefix) = RecipeAddresses.OfService(recipe.Address);
        var directory = DirectoryOf(recipe);
        var objects = new StorageAppliance(
            recipe.Name, RecipeHosts.Check(recipe.Hosts, all, DisksMax), $"{address}", prefix,
            recipe.Clients, directory, password).Objects();
        NewNames.Require(all, objects.Reverse());
        if (directory is not null)
        {
            VolumeExport.RequireFreeNfsServer(all, "clients");
        }

        return objects;
    }

    private static string? DirectoryOf(ApplianceRecipe recipe) => recipe switch
    {
        { Iscsi: true, HasDirectory: true } => throw Mistakes.Invalid("directory", recipe.Directory, "none with iSCSI"),
        { Iscsi: true } => null,
        { HasDirectory: false } => $"/srv/{recipe.Name}",
        { Directory: ['/', ..] } => recipe.Directory,
        _ => throw Mistakes.Invalid("directory", recipe.Directory, "an absolute path"),
    };
}
