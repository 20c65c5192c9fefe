using Google.Protobuf.WellKnownTypes;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>rsc_defaults and op_defaults: what resources and operations have that say nothing else.</summary>
internal sealed class CibDefaults
{
    private readonly List<NvSet> _ofResources = [];
    private readonly List<NvSet> _ofOperations = [];

    // Values that the Cluster has a field for, so that no resource needs its own.
    private readonly HashSet<NvPair> _ofCluster = [];

    /// <summary>
    /// Gets or sets is-managed-default, which counts where nothing else says it; null when there is none.
    /// </summary>
    public NvPair? Managed { get; set; }

    /// <summary>Gets or sets the timeout of fencing; null when nothing is said.</summary>
    public TimeSpan? FenceTimeout { get; set; }

    /// <summary>Gets or sets whether fenced nodes stay off; they are rebooted where nothing is said.</summary>
    public bool StaysOff { get; set; }

    public static void Read(CibScope cib)
    {
        var defaults = cib.Defaults;
        foreach (var section in cib.Configuration.TakeChildren("rsc_defaults").ToList())
        {
            defaults._ofResources.AddRange(NvPairs.Sets(section, "meta_attributes", cib.Context));
        }

        foreach (var section in cib.Configuration.TakeChildren("op_defaults").ToList())
        {
            defaults._ofOperations.AddRange(NvPairs.Sets(section, "meta_attributes", cib.Context));
        }

        foreach (var (set, pair) in Winning(defaults._ofResources))
        {
            defaults.TakeOfResource(set, pair, cib);
        }

        foreach (var (set, pair) in Winning(defaults._ofOperations))
        {
            defaults.TakeOfOperation(set, pair, cib);
        }
    }

    /// <summary>Returns the defaults of a resource that are no field of the Cluster.</summary>
    public IEnumerable<NvPair> OfResource(CibSubject subject, ImportContext context)
    {
        var all = For(_ofResources, subject, context).ToList();
        return Managed is null || all.Exists(p => CibMeta.NameOf(p) == Managed.Name) ? all : all.Append(Managed);
    }

    /// <summary>Tells whether resources have a default of a name that is no field of the Cluster.</summary>
    public bool Says(string name) => Managed?.Name == name
        || _ofResources.Exists(s => s.Pairs.Any(p => CibMeta.NameOf(p) == name && !_ofCluster.Contains(p)));

    /// <summary>Returns the defaults of an operation that are no field of the Cluster.</summary>
    public IEnumerable<NvPair> OfOperation(CibSubject subject, ImportContext context) =>
        For(_ofOperations, subject, context);

    private IEnumerable<NvPair> For(List<NvSet> sets, CibSubject subject, ImportContext context)
    {
        var said = new HashSet<string>(StringComparer.Ordinal);
        foreach (var set in sets.Where(s => CibSetRules.Holds(s, subject, context) == true))
        {
            foreach (var pair in set.Pairs.Where(p => said.Add(CibMeta.NameOf(p)) && !_ofCluster.Contains(p)))
            {
                yield return pair;
            }
        }
    }

    // What a set says that always counts wins over all sets after it.
    private static IEnumerable<(NvSet Set, NvPair Pair)> Winning(List<NvSet> sets)
    {
        var said = new HashSet<string>(StringComparer.Ordinal);
        foreach (var set in sets)
        {
            foreach (var pair in set.Pairs.Where(p => !said.Contains(p.Name)).ToList())
            {
                yield return (set, pair);
                if (set.Rules.Count == 0)
                {
                    said.Add(pair.Name);
                }
            }
        }
    }

    private void TakeOfResource(NvSet set, NvPair pair, CibScope cib)
    {
        if (IsUndecided(set, cib))
        {
            return;
        }

        if (set.Rules.Count == 0 && CibMeta.NameOf(pair) == "resource-stickiness"
            && CibValues.Score(pair.Value) is { } stickiness)
        {
            cib.Cluster.Object.Cluster.Stickiness = stickiness;
            _ofCluster.Add(pair);
            cib.Context.Say(Mapped, pair.Element, "Cluster/cluster stickiness");
            return;
        }

        cib.Context.Say(
            Mapped, pair.Element, "set on each Resource that does not say otherwise"
                + (set.Rules.Count > 0 ? " and has the agent of the rule" : string.Empty));
    }

    private void TakeOfOperation(NvSet set, NvPair pair, CibScope cib)
    {
        if (IsUndecided(set, cib))
        {
            return;
        }

        var spec = cib.Cluster.Object.Cluster;
        switch (pair.Name)
        {
            case "timeout" when set.Rules.Count == 0 && CibValues.Time(pair.Value) is { } timeout:
                spec.OperationTimeout = Duration.FromTimeSpan(timeout);
                _ofCluster.Add(pair);
                cib.Context.Say(Mapped, pair.Element, "Cluster/cluster operationTimeout");
                break;
            case "interval" when set.Rules.Count == 0 && CibValues.Time(pair.Value) is { Ticks: > 0 } interval:
                spec.MonitorInterval = Duration.FromTimeSpan(interval);
                _ofCluster.Add(pair);
                cib.Context.Say(Mapped, pair.Element, "Cluster/cluster monitorInterval");
                break;
            case "on-fail" or "on_fail" or "timeout":
                cib.Context.Say(
                    Mapped, pair.Element, $"{(pair.Name == "timeout" ? "timeout" : "onFail")} of each operation that"
                        + " does not say otherwise" + (set.Rules.Count > 0 ? " and fulfils the rule" : string.Empty));
                break;
            case "record-pending":
                cib.Context.Say(Mapped, pair.Element, "what is under way is always shown");
                break;
            default:
                cib.Context.Say(
                    NoCounterpart, pair.Element, "there is no default for this; set it where it should apply");
                break;
        }
    }

    // A rule on the time or on nodes holds of no agent whatever.
    private static bool IsUndecided(NvSet set, CibScope cib)
    {
        if (set.Rules.Count == 0 || CibSetRules.Holds(set, new CibSubject(), cib.Context) is not null)
        {
            set.Element.TakeWhole();
            return false;
        }

        NvPairs.ReportRule(set, cib.Context);
        return true;
    }
}
