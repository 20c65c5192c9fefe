using System.Text.Json;
using Microkernel.Driver;

namespace Microkernel.Drivers.Bonding.Kernel;

/// <summary>The programs of iproute2, which speak netlink for us.</summary>
/// <remarks>Only the operation's timeout limits them, since a busy host may take long to load a module.</remarks>
internal static class IpRoute
{
    /// <summary>Links, addresses and routes.</summary>
    public static HostTool Ip { get; } = new("ip", "iproute2", Timeout.InfiniteTimeSpan);

    /// <summary>What is particular to bridges.</summary>
    public static HostTool Bridge { get; } = new("bridge", "iproute2", Timeout.InfiniteTimeSpan);

    /// <summary>Changes something.</summary>
    /// <exception cref="ResourceActionException">It was refused.</exception>
    public static Task ChangeAsync(this HostTool tool, string arguments, CancellationToken cancellationToken) =>
        tool.RunAsync(cancellationToken, arguments.Split(' '));

    /// <summary>Asks for something; the answer is a list of objects.</summary>
    /// <exception cref="ResourceActionException">It was refused.</exception>
    public static async Task<IReadOnlyList<JsonElement>> AskAsync(
        this HostTool tool, string arguments, CancellationToken cancellationToken)
    {
        var answer = await tool.RunAsync(cancellationToken, ["-json", .. arguments.Split(' ')]);
        if (string.IsNullOrWhiteSpace(answer))
        {
            return [];
        }

        using var document = JsonDocument.Parse(answer);
        return [.. document.RootElement.EnumerateArray().Select(element => element.Clone())];
    }
}
