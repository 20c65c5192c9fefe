using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary>Takes arguments apart into the fields of a recipe, which checks their values.</summary>
internal static class RecipeArguments
{
    /// <summary>Sets an optional field, which cannot be assigned null.</summary>
    public static void IfGiven(this CommandSession session, Option<string?> option, Action<string> set)
    {
        if (session.Value(option) is { } value)
        {
            set(value);
        }
    }

    /// <summary>Reads POOL:SIZE.</summary>
    public static GuestRecipe.Types.Disk Disk(string option, string text) => text.Split(':') is [var pool, var size]
        ? new() { Pool = pool, Size = size }
        : throw CommandFailure.Usage(option, text, "a pool and a size in M, G or T, such as fast:20G");

    /// <summary>Reads NODE=DISK and NODE=ADDRESS.</summary>
    public static List<RecipeHost> Hosts(CommandSession session, Argument<string[]> disks, Option<string[]> addresses)
    {
        var hosts = session.Value(disks).Select(text => Host(disks.Name, text)).ToList();
        foreach (var text in session.Value(addresses) ?? [])
        {
            if (text.Split('=', 2) is not [var node, var address])
            {
                throw CommandFailure.Usage(addresses.Name, text, "a node and its address, such as vapp1=10.30.1.1");
            }

            var host = hosts.Find(one => one.Node == node && !one.HasAddress) ?? throw CommandFailure.Usage(
                addresses.Name, text, $"each node once, out of {string.Join(", ", hosts.Select(one => one.Node))}");
            host.Address = address;
        }

        return hosts;
    }

    /// <summary>Tells whether a field is the address of one of the hosts.</summary>
    public static bool IsAddress(string field) => field.EndsWith("].address", StringComparison.Ordinal);

    private static RecipeHost Host(string option, string text) => text.Split('=', 2) is [var node, var disk]
        ? new() { Node = node, Disk = disk }
        : throw CommandFailure.Usage(option, text, "a node and the path of its disk, such as vapp1=/dev/vdb");
}
