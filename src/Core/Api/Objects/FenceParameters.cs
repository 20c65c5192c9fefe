using Microkernel.Driver.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>Builds the parameters of a fence agent. Pure.</summary>
internal static class FenceParameters
{
    /// <summary>The driver gives these by itself.</summary>
    private static readonly string[] GivenByDriver = ["action", "plug", "port", "nodename"];

    /// <summary>Names of the parameters that a device is given, by itself or by a level.</summary>
    public static IReadOnlySet<string> Given(Object device, IEnumerable<Object> objects) =>
        device.FenceDevice.Parameters.Keys.Concat(device.FenceDevice.SecretParameters.Keys)
            .Concat(objects.Where(one => one.SpecCase == Object.SpecOneofCase.FencingLevel)
                .SelectMany(level => level.FencingLevel.Devices).Where(step => step.Device == device.Metadata.Name)
                .SelectMany(step => step.Parameters.Keys.Concat(step.SecretParameters.Keys)))
            .ToHashSet();

    /// <summary>Required parameters that nothing gives.</summary>
    public static IEnumerable<string> Missing(Agent agent, IReadOnlySet<string> given)
    {
        var required = agent.Parameters.Where(parameter => parameter.Required).ToList();
        // An outdated name stands for one of today's, and the metadata do not say for which.
        return required.Exists(parameter => parameter.Deprecated && given.Contains(parameter.Name))
            ? []
            : required.Where(parameter => !parameter.Deprecated && parameter.DefaultValue.Length == 0 &&
                !GivenByDriver.Contains(parameter.Name) && !given.Contains(parameter.Name))
                .Select(parameter => parameter.Name);
    }
}
