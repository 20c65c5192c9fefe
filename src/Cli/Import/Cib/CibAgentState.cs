namespace Microkernel.Import.Cib;

/// <summary>
/// What agents keep among the cluster's properties. It is state, and changes with each promotion: in a manifest it
/// would be out of date when that is applied, and a replica would follow the wrong node from the wrong position.
/// </summary>
internal static class CibAgentState
{
    private const string Replication = "_REPL_INFO";

    /// <summary>Says whose a property is and what follows of its loss; null where it seems to be no agent's.</summary>
    public static string? Describe(NvPair pair)
    {
        if (pair.Name.EndsWith(Replication, StringComparison.Ordinal))
        {
            var primary = pair.Value.Split('|')[0];
            return $"the agent of {pair.Name[..^Replication.Length]} records here that {primary} is its primary, for the replicas to follow."
                + " It is state and is not imported; the agent writes it again at the next promotion, and until then no replica is"
                + $" pointed at a primary: see that {primary} is promoted first, as it has the newest data";
        }

        if (pair.Name.StartsWith("hana_", StringComparison.Ordinal))
        {
            return "the agents and hooks of SAP HANA record the state of its replication here. It is not imported; until they have"
                + " written it again, the secondary does not take over";
        }

        return pair.Element.Parent?.Find("id")?.Value is { } set
            && !set.StartsWith("cib-bootstrap-options", StringComparison.Ordinal)
            ? $"it is not a Pacemaker property: an agent or a script keeps it in the set {set}. It is not imported, so "
            + "that program finds no value until it writes one again"
            : null;
    }
}
