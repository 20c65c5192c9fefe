using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a repository of restic.</summary>
internal static class NewRepository
{
    public static (List<V1.Object> Objects, List<string> Notes) Expand(RepositoryRecipe recipe, Storage storage)
    {
        var name = Storage.CheckName(recipe.Name);
        if (!RepositoryPath.IsLocation(recipe.Location))
        {
            // It may have a password in it.
            throw Mistakes.Invalid("location", null, RepositoryPath.ExpectedLocation);
        }

        var repository = StorageObjects.Resource(name, "restic:repository", new() { ["location"] = recipe.Location });
        repository.Resource.Clone_ = new CloneSpec();
        var secret = StorageObjects.Secret($"{name}-keys", "password", Required("password", recipe.Password));
        if (recipe.Location.StartsWith("s3:", StringComparison.Ordinal))
        {
            repository.Resource.Parameters["access-key-id"] = Required("access_key_id", recipe.AccessKeyId);
            secret.Secret.Values["secret-access-key"] = Required("secret_access_key", recipe.SecretAccessKey);
        }

        foreach (var key in secret.Secret.Values.Keys)
        {
            repository.Resource.SecretParameters[key] = new() { Secret = secret.Name(), Key = key };
        }

        storage.RequireNew([repository, secret], mayReuse: false);
        storage.RequireDriver(
            "restic",
            storage.Status.Nodes.Where(node => node.IsPresent() && !(node.Witness || node.Standby || node.Maintenance))
                .Select(node => node.Name));
        return (
            [repository, secret],
            [
                "Keep its password outside the cluster too. Without it, no backup can be read.",
                $"If there is no repository at that location yet, create it: mkctl agent run {name} admin-init",
            ]);
    }

    /// <summary>restic ignores the blanks around a password too.</summary>
    private static string Required(string field, string value) =>
        value.Trim() is [_, ..] text ? text : throw Mistakes.Invalid(field, null, "a value that is not empty");
}
