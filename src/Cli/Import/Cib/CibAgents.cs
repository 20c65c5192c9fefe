using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.Model.Validation;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>Which agent does the work of a primitive: the same wherever there is one.</summary>
internal static class CibAgents
{
    // Debian 12 carries none of these (resource-agents 4.12, pacemaker-resource-agents 2.1.5).
    private static readonly Dictionary<string, string> Gone = new()
    {
        ["ocf:pacemaker:pingd"] = "ocf:pacemaker:ping replaces it, with the same parameters",
        ["ocf:heartbeat:drbd"] =
            "ocf:linbit:drbd from drbd-utils replaces it, and drbd:resource is Microkernel's own agent",
        ["ocf:heartbeat:SysInfo"] = "ocf:pacemaker:SysInfo does its work today",
    };

    private static readonly Dictionary<string, string> Native = new()
    {
        ["ocf:linbit:drbd"] = "drbd:resource",
        ["ocf:heartbeat:iSCSITarget"] = "iscsi:target, with its LUNs",
        ["ocf:heartbeat:iSCSILogicalUnit"] = "a LUN of iscsi:target",
        ["ocf:heartbeat:iscsi"] = "iscsi:session",
        ["ocf:heartbeat:Xen"] = "xen:domain, with parameter config in place of xmfile",
        ["ocf:heartbeat:iface-bridge"] = "bonding:bridge",
    };

    // These work with corosync alone.
    private static readonly Dictionary<string, (string Agent, string Outcome)> WithCorosync = new()
    {
        ["ocf:pacemaker:controld"] = (NativeResource.LockManager,
            "dlm:controld replaces it without corosync; set its parameter cluster-name to the name in the file "
            + "systems (`tunegfs2 -l DISK`)"),
        ["ocf:lvm2:clvmd"] = (SharedVolumes.Agent, SharedVolumes.Conversion),
        ["ocf:heartbeat:clvm"] = (SharedVolumes.Agent, SharedVolumes.Conversion),
        ["ocf:heartbeat:lvmlockd"] =
            (SharedVolumes.Agent, "dlm:lvmlockd runs the same daemon; the old agent insists on dlm_controld"),
        ["lsb:clvm"] = (SharedVolumes.Agent, SharedVolumes.Conversion),
        ["ocf:ocfs2:o2cb"] = ("dlm:ocfs2", "dlm:ocfs2 does its work without corosync"),
        ["ocf:pacemaker:o2cb"] = ("dlm:ocfs2", "dlm:ocfs2 does its work without corosync"),
    };

    // Scripts of Heartbeat 1 that an OCF agent of the same name took the place of; parameters by position.
    private static readonly Dictionary<string, string[]> Heartbeat = new()
    {
        ["IPaddr"] = ["ip"],
        ["IPaddr2"] = ["ip"],
        ["Filesystem"] = ["device", "directory", "fstype", "options"],
        ["LVM"] = ["volgrpname"],
        ["MailTo"] = ["email", "subject"],
        ["Raid1"] = ["raidconf", "raiddev"],
        ["SendArp"] = ["ip", "nic"],
        ["apache"] = ["configfile"],
        ["db2"] = ["instance"],
        ["portblock"] = ["protocol", "portno", "action"],
    };

    /// <summary>Sets the agent, and says what is to know of it.</summary>
    public static void Set(
        string? type, string? provider, string agentType, SourceElement element, ObjectDraft draft,
        List<NvPair> parameters, CibScope cib)
    {
        var agent = NameOf(type, provider, agentType, element, draft, parameters, cib);
        if (cib.Context.Options.ResourceAgents.TryGetValue(agent, out var substitute))
        {
            draft.Comment("spec.agent", $"was {agent}");
            cib.Context.Say(
                ChangedMeaning, element, element.Title, $"{substitute} replaces {agent}, as requested",
                draft);
            draft.Object.Resource.Agent = substitute;
            return;
        }

        if (WithCorosync.TryGetValue(agent, out var own))
        {
            draft.Comment("spec.agent", $"was {agent}");
            cib.Context.Say(ChangedMeaning, element, element.Title, own.Outcome, draft);
            if (own.Outcome == SharedVolumes.Conversion)
            {
                var activates = parameters.TrueForAll(p => p.Name != "activate_vgs"
                    || ClusterConf.Flags.IsYes(p.Value));
                draft.Object.Resource.Parameters[SharedVolumes.ActivatesAll] = activates ? "true" : "false";
            }

            parameters.ForEach(parameter => cib.Context.Say(
                NoCounterpart, parameter.Element, $"{own.Agent} does without it"));
            parameters.Clear();
            draft.Object.Resource.Agent = own.Agent;
            return;
        }

        draft.Object.Resource.Agent = agent;
        if (!AgentNames.IsResourceAgent(agent))
        {
            cib.Context.Say(
                LeftOut, element, element.Title, $"{agent}: expected {AgentNames.ExpectedResourceAgent}", draft);
        }
        else if (Gone.TryGetValue(agent, out var today))
        {
            cib.Context.Say(
                ChangedMeaning, element, element.Title,
                $"{agent} is kept, but Debian no longer ships it: {today} (--resource-agent {agent}=NEW)", draft);
        }
        else if (Native.TryGetValue(agent, out var native))
        {
            cib.Context.Say(
                Mapped, element, element.Title, $"{agent} stays; the project's own agent would be {native}");
        }
    }

    private static string NameOf(
        string? type, string? provider, string agentType, SourceElement element, ObjectDraft draft,
        List<NvPair> parameters, CibScope cib)
    {
        switch (type)
        {
            case "ocf" when provider == "microkernel" && agentType.Split('.') is [var driver, var own]:
                return $"{driver}:{own}";
            case "ocf" or null or "":
                return $"ocf:{(string.IsNullOrEmpty(provider) ? "heartbeat" : provider)}:{agentType}";
            case "lsb" or "systemd" or "service":
                return $"{type}:{agentType}";
            case "upstart":
                Say(
                    ChangedMeaning,
                    $"Upstart is gone: service:{agentType} runs the init script or the unit of that name");
                return $"service:{agentType}";
            case "heartbeat" when Heartbeat.TryGetValue(agentType, out var names):
                Rename(parameters, names);
                Say(ChangedMeaning, $"the Heartbeat 1 script no longer exists; ocf:heartbeat:{agentType} replaces it");
                return $"ocf:heartbeat:{agentType}";
            default:
                Say(
                    NoCounterpart,
                    $"agents of class {type} have no counterpart; kept in its place as ocf:{type}:{agentType}, which"
                        + " Debian does not carry: it does not start until another agent is named"
                        + $" (--resource-agent ocf:{type}:{agentType}=NEW)");
                return $"ocf:{ObjectNamer.Valid(type)}:{ObjectNamer.Valid(agentType)}";
        }

        void Say(ImportSeverity severity, string outcome) =>
            cib.Context.Say(severity, element, element.Title, outcome, draft);
    }

    private static void Rename(List<NvPair> parameters, string[] names)
    {
        for (var i = 0; i < parameters.Count; i++)
        {
            if (int.TryParse(parameters[i].Name, out var place) && place >= 1 && place <= names.Length)
            {
                parameters[i] = parameters[i] with { Name = names[place - 1] };
            }
        }
    }
}
