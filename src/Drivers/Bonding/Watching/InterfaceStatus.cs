using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Bonding.Kernel;
using Microkernel.Drivers.Bonding.Settings;

namespace Microkernel.Drivers.Bonding.Watching;

/// <summary>What an interface does now.</summary>
/// <param name="Resource">Name of the resource.</param>
/// <param name="Device">Name of the interface.</param>
/// <param name="State">As the cluster sees it.</param>
/// <param name="Problem">What is wrong with it as a whole; empty when nothing is.</param>
/// <param name="Links">Its declared ports.</param>
internal sealed record InterfaceStatus(
    string Resource, string Device, ResourceState State, string Problem, IReadOnlyList<LinkStatus> Links)
{
    /// <summary>Name of the attribute of the node that says how many links of an interface can carry traffic.</summary>
    public static string AttributeOf(string device) => $"links-{device}";

    /// <summary>Looks at an interface.</summary>
    public static InterfaceStatus Of(InterfaceSettings settings)
    {
        var device = new KernelInterface(settings.Device);
        // One that has lost links continues with the others, and no restart would repair a cable.
        var (state, problem) = !device.Exists ? (ResourceState.Stopped, $"{device.Name} is not there")
            : !device.IsUp ? (ResourceState.Failed, $"{device.Name} is switched off")
            : (ResourceState.Started, "");
        return new(
            settings.Resource, device.Name, state, problem,
            [.. settings.Ports.Select(port => LinkStatus.Of(device, new KernelInterface(port)))]);
    }

    /// <summary>The answer to a monitor, with how many links can carry traffic as an attribute of the node.</summary>
    public ResourceResult ToResult() => new(
        State switch
        {
            ResourceState.Started => Outcome.Ok,
            ResourceState.Stopped => Outcome.NotRunning,
            _ => Outcome.Failed,
        },
        State,
        Problem.Length > 0 ? Problem : LinkProblems)
    {
        Attributes = Links.Count == 0 ? [ResourceProblem.Attribute(Resource, null)] :
        [
            new AttributeChange
            {
                Name = AttributeOf(Device),
                Value = Links.Count(link => link.IsUp).ToString(CultureInfo.InvariantCulture),
            },
            ResourceProblem.Attribute(Resource, Degradation),
        ],
    };

    private string LinkProblems => string.Join("; ", Links.Select(link => link.Problem).Where(text => text.Length > 0));

    private ResourceProblem? Degradation => State != ResourceState.Started || LinkProblems.Length == 0
        ? null
        : new(
            "MK-BOND-DEGRADED",
            $"{Device} has {Links.Count(link => link.IsUp)} of {Links.Count} links: {LinkProblems}.",
            "Check the cable and the port of the switch.")
        { IsCritical = !Links.Any(link => link.IsUp) };
}
