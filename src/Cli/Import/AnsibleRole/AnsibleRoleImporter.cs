using Microkernel.Import.PcsScript;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.AnsibleRole;

/// <summary>Imports the variables of Ansible's role ha_cluster, which sets a cluster up with pcs.</summary>
internal static class AnsibleRoleImporter
{
    /// <exception cref="DamagedSourceException">It is no YAML.</exception>
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = PcsScriptImporter.Read(content, file);
        RoleVariable.Parse(root.Text);
        return root;
    }

    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var places = new Dictionary<string, string>(StringComparer.Ordinal);
        PcsScriptImporter.Import(roots, context, (text, file) =>
        {
            var variables = RoleVariable.Parse(text);
            var commands = new RoleCommands(variables).Translate();
            var read = variables.Items.Where(one => one.HasReadItems).Select(one => one.Key).ToHashSet();
            foreach (var variable in variables.Items.Where(one => read.Contains(one.Key)))
            {
                if (!places.TryAdd(variable.Key, $"{file.ShortName}:{variable.Line}"))
                {
                    context.Say(
                        Error, file, variable.Line, 1, variable.Key,
                        $"{places[variable.Key]} sets it too, and Ansible takes only one; import a copy without the other");
                }
            }

            foreach (var unread in variables.Unread())
            {
                var (severity, outcome) = OutcomeOf(unread.Key);
                context.Say(severity, file, unread.Line, 1, unread.Key, outcome);
            }

            return commands;
        });
    }

    private static (ImportSeverity, string) OutcomeOf(string key) => key switch
    {
        "ha_cluster_sbd_enabled" or "ha_cluster_sbd_options" or "sbd_devices" =>
            (LeftOut, "import /etc/sysconfig/sbd of a node together with this file"),
        "ha_cluster" or "ha_cluster_transport" or "ha_cluster_totem" or "ha_cluster_quorum" or "device" =>
            (LeftOut, "import corosync.conf of a node together with this file"),
        "ha_cluster_alerts" => (LeftOut, "declare Alerts, or import the file of `pcs cluster cib` instead"),
        "role" => (NoCounterpart, "ha_cluster ignores it in a location without a rule, which counts for all roles"),
        "container" => (LeftOut, "a bundle is not imported, nor is the resource in it"),
        _ => (NoCounterpart, "the import does not read it, so it has no effect here"),
    };
}
