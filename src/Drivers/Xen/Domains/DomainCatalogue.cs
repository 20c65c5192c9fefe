using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Events;

namespace Microkernel.Drivers.Xen.Domains;

/// <summary>What xen:domain is and takes.</summary>
internal static class DomainCatalogue
{
    public static Agent Agent { get; } = new Agent
    {
        Name = "xen:domain",
        Summary = "Runs a guest of Xen.",
        Description = "The guest is described by a file of xl or xm that each of its nodes has. With allowMigrate it "
            + "moves live; a PV guest under a hypervisor without shadow paging stands still while it is copied. Nodes "
            + "reach each other by ssh as root, with keys that have no passphrase.",
        Traits = new AgentTraits
        {
            // Two guests may be made from one file, where each has a name of its own.
            ExclusiveUses = { new ExclusiveUse { Kind = "virtual machine", Parameters = { "name", "config" } } },
            RestartNeedsConsent = true,
            UtilizationParameters = { [HostCapacity.Memory] = "memory", [HostCapacity.Processors] = "vcpus" },
        },
        Parameters =
        {
            Of("config", ParameterType.String, "File of the domain, such as /etc/xen/vm/vm1, in the style of xl or xm.",
                required: true),
            Of("name", ParameterType.String, "Name of the domain, over that in the file."),
            Of("memory", ParameterType.String, "Memory, over that in the file, such as 512M or 4G."),
            Of("vcpus", ParameterType.Integer, "Processors, over those in the file."),
            Of("paused", ParameterType.Boolean, "Whether it is kept from running.", "false"),
            Of("shutdown-timeout", ParameterType.Duration,
                "How long it may take to shut down before it is destroyed; two thirds of the stop's time by default."),
            Family("migrate-address.NODE", "Address by which a node takes guests; its name by default."),
            Of("dom0-memory-min", ParameterType.String, "Memory that dom0 keeps when a guest is started.", "512M"),
        },
        Actions =
        {
            Act("start", 60), Act("stop", 90), Act("reload", 20), Act("migrate_to", 300), Act("migrate_from", 60),
            new AgentAction { Name = "monitor", Timeout = Seconds(30), Interval = Seconds(10) },
        },
    }.RestartsOnlyFor("config", "name");

    private static Parameter Of(
        string name, ParameterType type, string summary, string? standard = null, bool required = false)
    {
        var parameter = new Parameter
        {
            Name = name,
            Type = type,
            Summary = summary,
            Required = required,
            PerNode = true,
        };
        if (standard is not null)
        {
            parameter.DefaultValue = standard;
        }

        return parameter;
    }

    private static Parameter Family(string name, string summary) =>
        new() { Name = name, Type = ParameterType.String, Summary = summary, Family = true };

    private static AgentAction Act(string name, int timeoutSeconds) =>
        new() { Name = name, Timeout = Seconds(timeoutSeconds) };

    private static Duration Seconds(int seconds) => new() { Seconds = seconds };
}
