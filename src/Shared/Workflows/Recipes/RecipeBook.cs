using System.Security.Cryptography;
using Microkernel.V1;
using Microkernel.Workflows.Volumes;

namespace Microkernel.Workflows.Recipes;

/// <summary>Answers <c>RecipeService.Expand</c>.</summary>
public static class RecipeBook
{
    private const int PasswordLength = 32;

    public static async Task<ExpandResponse> ExpandAsync(
        ExpandRequest request, IClusterReader cluster, CancellationToken cancellation)
    {
        try
        {
            return new() { Objects = { await ObjectsOfAsync(request, cluster, cancellation) } };
        }
        catch (MistakeException e)
        {
            return new() { Mistakes = { e.Mistake } };
        }
    }

    private static async Task<IReadOnlyList<V1.Object>> ObjectsOfAsync(
        ExpandRequest request, IClusterReader cluster, CancellationToken cancellation)
    {
        var all = await cluster.ListAsync(cancellation);
        return request switch
        {
            { Pool: { } pool } => NewPool.Expand(pool, await ReadStorageAsync()),
            { Volume: { } volume } => NewVolume.Expand(volume, await ReadStorageAsync()),
            { Guest: { } guest } => await NewGuest.ExpandAsync(guest, await ReadStorageAsync(), cluster, cancellation),
            { Appliance: { } appliance } => NewAppliance.Expand(appliance, all, NewPassword()),
            { Address: { } address } => NewAddress.Expand(address, all),
            { Service: { } service } => NewService.Expand(service, all),
            { DefinedGuest: { } guest } => NewDefinedGuest.Expand(guest, all),
            _ => throw Mistakes.Invalid(
                "", null, "a recipe: pool, volume, guest, appliance, address, service or defined_guest"),
        };

        async Task<Storage> ReadStorageAsync() => Storage.Of(all, await cluster.GetStatusAsync(cancellation));
    }

    private static string NewPassword() => RandomNumberGenerator.GetHexString(PasswordLength, lowercase: true);
}
