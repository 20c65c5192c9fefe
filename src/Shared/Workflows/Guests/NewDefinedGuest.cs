using System.Net;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for a guest with its own definition file, on a DRBD resource.</summary>
internal static class NewDefinedGuest
{
    private const string DiskAgent = "drbd:resource";
    private const int FirstPort = 7789;

    public static V1.Object[] Expand(DefinedGuestRecipe recipe, IReadOnlyList<V1.Object> all)
    {
        if (!recipe.Definition.StartsWith('/'))
        {
            throw Mistakes.Invalid("definition", recipe.Definition, "an absolute path");
        }

        var isDiskNew = recipe.Disk.Length == 0;
        var disk = isDiskNew ? NewDisk(recipe, all) : ExistingDisk(recipe, all);
        var constraints = StorageObjects.Needs(recipe.Name, disk.Name(), isPromoted: true);
        constraints[0].Metadata.Name = $"{recipe.Name}-with-disk";
        constraints[1].Metadata.Name = $"disk-then-{recipe.Name}";
        var guest = Guest(recipe, disk.Resource);
        V1.Object[] objects = isDiskNew ? [disk, guest, .. constraints] : [guest, .. constraints];
        NewNames.Require(all, objects);
        return objects;
    }

    private static V1.Object Guest(DefinedGuestRecipe recipe, ResourceSpec disk)
    {
        var guest = new ResourceSpec
        {
            Agent = recipe.Xen ? "xen:domain" : "ocf:heartbeat:VirtualDomain",
            Parameters = { ["config"] = recipe.Definition },
            AllowMigrate = disk.Parameters.GetValueOrDefault("dual-primary") == "true",
        };
        if (!recipe.Xen)
        {
            guest.Parameters["hypervisor"] = "qemu:///system";
            guest.Parameters["migration_transport"] = "ssh";
            guest.Operations.AddRange(
            [
                new() { Operation = Operation.Start, Timeout = new() { Seconds = 120 } },
                new() { Operation = Operation.Stop, Timeout = new() { Seconds = 180 } },
                new() { Operation = Operation.Monitor, Interval = new() { Seconds = 30 } },
            ]);
        }

        return new() { Metadata = new() { Name = recipe.Name }, Resource = guest };
    }

    private static V1.Object ExistingDisk(DefinedGuestRecipe recipe, IReadOnlyList<V1.Object> all)
    {
        if (recipe.Hosts.Count > 0 || recipe.LiveMigration)
        {
            throw Mistakes.Invalid("disk", recipe.Disk, "none with hosts or live_migration, which describe a new one");
        }

        var isUsed = all.Any(o => o.Colocation?.With == recipe.Disk);
        return !isUsed && all.FirstOrDefault(o => o.Resource?.Agent == DiskAgent && o.Name() == recipe.Disk) is { } disk
            ? disk
            : throw Mistakes.Invalid("disk", recipe.Disk, $"a resource of the agent {DiskAgent} that nothing uses");
    }

    private static V1.Object NewDisk(DefinedGuestRecipe recipe, IReadOnlyList<V1.Object> all)
    {
        var hosts = RecipeHosts.Check(recipe.Hosts, all, countMax: 2);
        if (hosts[1].Disk != hosts[0].Disk)
        {
            throw Mistakes.Invalid("hosts[1].disk", hosts[1].Disk, $"the same path as on {hosts[0].Node}");
        }

        var disk = new ResourceSpec { Agent = DiskAgent, Clone_ = new() { Notify = true, Promotable = new() } };
        if (recipe.LiveMigration)
        {
            disk.Parameters["dual-primary"] = "true";
            disk.Clone_.Promotable.Max = 2;
        }

        var taken = all.SelectMany(o => o.Resource?.Parameters.Values ?? []).ToHashSet();
        var port = Enumerable.Range(FirstPort, taken.Count + 1)
            .First(one => !taken.Any(value => value.EndsWith($":{one}", StringComparison.Ordinal)));
        foreach (var (node, _, address) in hosts)
        {
            disk.Parameters[$"on.{node}.address"] = $"{new IPEndPoint(IPAddress.Parse(address), port)}";
        }

        var devices = Enumerable.Range(0, taken.Count + 1).Select(minor => $"/dev/drbd{minor}");
        disk.Parameters["volume.0.device"] = devices.Except(taken).First();
        disk.Parameters["volume.0.disk"] = hosts[0].Disk;
        disk.Parameters["create-metadata"] = "if-missing";
        disk.Parameters["initial-source"] = hosts[0].Node;
        return new() { Metadata = new() { Name = $"{recipe.Name}-disk" }, Resource = disk };
    }
}
