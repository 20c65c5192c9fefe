using System.Security.Cryptography;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Answers <c>RecipeService.Expand</c>.</summary>
public static class RecipeBook
{
    private const int PasswordLength = 32;

    /// <summary>New objects are marked so that they replace none.</summary>
    public static async Task<ExpandResponse> ExpandAsync(
        ExpandRequest request, IClusterReader cluster, CancellationToken cancellation)
    {
        try
        {
            var all = await cluster.ListAsync(cancellation);
            if (request.HasDeletedGuest)
            {
                var storage = await ReadStorageAsync();
                return new() { Deleted = { StorageChanges.DeleteGuest(request.DeletedGuest, storage) } };
            }

            var (objects, notes) = request switch
            {
                { Postgres: { } postgres } =>
                    await NewPostgres.ExpandAsync(postgres, all, NewPassword, cluster, cancellation),
                { PostgresBackup: { } backup } => await PostgresBackups.ExpandAsync(backup, all, cluster, cancellation),
                { Container: { } container } => await NewContainer.ExpandAsync(container, all, cluster, cancellation),
                { Repository: { } repository } => NewRepository.Expand(repository, await ReadStorageAsync()),
                { AdoptedGuest: { } guest } =>
                    await ImportedGuest.ExpandAsync(guest, await ReadStorageAsync(), cluster, cancellation),
                { ImportedGuest: { } guest } =>
                    await ImportedGuest.ExpandAsync(guest, await ReadStorageAsync(), cluster, cancellation),
                { TakeOver: { } guests } =>
                    await TakeOver.ExpandAsync(guests, await ReadStorageAsync(), cluster, cancellation),
                { Rollback: { } rollback } => await Rollback.ExpandAsync(rollback, all, cluster, cancellation),
                _ => ([.. await ObjectsOfAsync(request, all, cluster, cancellation)], []),
            };
            RequireValid(all, objects);
            RequireNoHostAddress(all, objects);
            foreach (var made in objects.ExceptBy(all.Select(o => o.Title()), o => o.Title()))
            {
                made.Metadata.Revision = Defaults.CreateOnlyRevision;
            }

            var fresh = objects.Where(one => one.Metadata.Revision == Defaults.CreateOnlyRevision);
            return new() { Objects = { objects }, Notes = { notes, Storage.NotesOn(fresh) } };

            async Task<Storage> ReadStorageAsync() => Storage.Of(all, await cluster.GetStatusAsync(cancellation));
        }
        catch (MistakeException e)
        {
            return new() { Mistakes = { e.Mistake } };
        }
    }

    private static async Task<IReadOnlyList<V1.Object>> ObjectsOfAsync(
        ExpandRequest request, IReadOnlyList<V1.Object> all, IClusterReader cluster, CancellationToken cancellation)
    {
        return request switch
        {
            { Pool: { } pool } => NewPool.Expand(pool, await ReadStorageAsync()),
            { Volume: { } volume } =>
                await NewVolume.ExpandAsync(volume, await ReadStorageAsync(), cluster, cancellation),
            { Guest: { } guest } => await NewGuest.ExpandAsync(guest, await ReadStorageAsync(), cluster, cancellation),
            { RestoredGuest: { } guest } =>
                await RestoredGuest.ExpandAsync(guest, await ReadStorageAsync(), cluster, cancellation),
            { Appliance: { } appliance } => NewAppliance.Expand(appliance, all, NewPassword()),
            { Address: { } address } => NewAddress.Expand(address, all),
            { Service: { } service } => NewService.Expand(service, all),
            { DefinedGuest: { } guest } => NewDefinedGuest.Expand(guest, all),
            { GrownVolume: { } volume } => StorageChanges.Grow(volume, await ReadStorageAsync()),
            { AddedDisk: { } disk } => StorageChanges.AddDisk(disk, await ReadStorageAsync()),
            _ => throw Mistakes.Invalid(
                "", null,
                "a recipe: pool, volume, guest, appliance, postgres, address, service, defined_guest"
                + ", restored_guest, adopted_guest, grown_volume, added_disk, deleted_guest, container, rollback"
                + ", postgres_backup, repository, imported_guest or take_over"),
        };

        async Task<Storage> ReadStorageAsync() => Storage.Of(all, await cluster.GetStatusAsync(cancellation));
    }

    /// <summary>Finds what Apply would refuse, as far as a field of the recipe is to blame.</summary>
    private static void RequireValid(IReadOnlyList<V1.Object> all, IReadOnlyList<V1.Object> objects)
    {
        var kept = all.ExceptBy(objects.Select(o => o.Title()), o => o.Title());
        foreach (var problem in ObjectValidator.ValidateChange(all, [.. kept, .. objects], objects))
        {
            if (FieldOf(problem) is { } field)
            {
                throw Mistakes.Refused(field, $"{problem}", $"Choose another {field}.");
            }
        }
    }

    private static void RequireNoHostAddress(IReadOnlyList<V1.Object> all, IReadOnlyList<V1.Object> objects)
    {
        var wanted = objects.Select(one => one.Resource?.Parameters.GetValueOrDefault("ip")).ToHashSet();
        var onRings = all.SelectMany(one => one.Ring?.Addresses ?? []).Select(one => (one.Node, one.Address));
        var ofNodes = all.SelectMany(one => one.Node?.Addresses ?? [], (one, address) => (one.Name(), address));
        if (onRings.Concat(ofNodes).FirstOrDefault(own => wanted.Contains(own.Item2)) is ({ } node, var taken))
        {
            throw Mistakes.Refused("address", $"{taken} is the address of the host {node}", "Choose a free address.");
        }
    }

    private static string? FieldOf(FieldProblem problem) => problem.Path switch
    {
        "metadata.name" => "name",
        "spec.agent" => "agent",
        "spec.parameters.ip" => "address",
        _ => null,
    };

    private static string NewPassword() => RandomNumberGenerator.GetHexString(PasswordLength, lowercase: true);
}
