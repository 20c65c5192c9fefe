using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Bonding.Catalogue;

/// <summary>Says what parameters of bonds and bridges are, for forms, --help texts, validation and the guide.</summary>
internal static class Parameters
{
    /// <summary>What all have in common that have other options in a folder of sysfs.</summary>
    public static IEnumerable<Parameter> Common(string folder) =>
    [
        .. Common(),
        Family("option.X", $"Any other option X, as the kernel names it in the folder {folder} of sysfs."),
    ];

    /// <summary>What all have in common.</summary>
    public static IEnumerable<Parameter> Common() =>
    [
        Number("mtu", "Longest packet.", "bytes"),
        Text("mac", "Hardware address, such as 52:54:00:12:34:56."),
        Text("addresses", "Comma-separated addresses, such as 192.168.1.101/24. Any other addresses are kept."),
        Text("gateway", "Default gateway."),
        Select("on-stop", "Whether a stop keeps the interface as it is, or removes it: heartbeats may go over it.",
            "keep", "keep", "remove"),
    ];

    public static Parameter Text(string name, string summary, bool required = false) =>
        Of(ParameterType.String, name, summary, required: required);

    public static Parameter Number(string name, string summary, string unit = "") =>
        Of(ParameterType.Integer, name, summary, unit: unit);

    public static Parameter Flag(string name, string summary, string? standard = null) =>
        Of(ParameterType.Boolean, name, summary, standard);

    public static Parameter Time(string name, string summary, string? standard = null) =>
        Of(ParameterType.Duration, name, summary, standard);

    public static Parameter Family(string name, string summary)
    {
        var parameter = Of(ParameterType.String, name, summary);
        parameter.Family = true;
        return parameter;
    }

    public static Parameter Select(string name, string summary, string? standard, params IEnumerable<string> options)
    {
        var parameter = Of(ParameterType.Select, name, summary, standard);
        parameter.Options.AddRange(options);
        return parameter;
    }

    private static Parameter Of(
        ParameterType type, string name, string summary, string? standard = null, string unit = "",
        bool required = false)
    {
        var parameter = new Parameter
        {
            Name = name,
            Type = type,
            Summary = summary,
            Unit = unit,
            Required = required,
            PerNode = true,
        };
        if (standard is not null)
        {
            parameter.DefaultValue = standard;
        }

        return parameter;
    }
}
