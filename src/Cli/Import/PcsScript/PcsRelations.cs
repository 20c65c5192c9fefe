using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary><c>constraint order</c>, <c>colocation</c> and <c>ticket</c>, and the removal of constraints.</summary>
internal static class PcsRelations
{
    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];
    private static readonly string[] Roles = ["Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave"];

    /// <summary><c>order [ACTION] FIRST then [ACTION] THEN [OPTIONS]</c></summary>
    public static void Order(PcsCall call, PcsCib cib)
    {
        var (firstAction, first) = (call.TryTakeOneOf(Actions) ?? "start", call.Name("a resource").Text);
        var (thenAction, then) = (call.TryTake("then") ? call.TryTakeOneOf(Actions) ?? "start"
            : throw call.Wrong("then"), call.Name("a resource").Text);
        var options = call.LastPairs();
        var id = IdOf(options, $"order-{first}-{then}-{ValueOf(options, "kind") ?? "mandatory"}", cib);
        Add(cib.New("rsc_order", call.Place, $"order {id}", ("id", id), ("first", first), ("first-action", firstAction),
            ("then", then), ("then-action", thenAction)), options, call, cib);
    }

    /// <summary>
    /// <c>colocation add [ROLE] RESOURCE with [ROLE] OTHER [SCORE] [OPTIONS]</c>; early versions had no <c>with</c>.
    /// </summary>
    public static void Colocation(PcsCall call, PcsCib cib)
    {
        var (role, resource) = (RoleBeforeName(call), call.Name("a resource").Text);
        call.TryTake("with");
        var (otherRole, other) = (RoleBeforeName(call), call.Name("a resource").Text);
        var score = call.IsAtName ? PcsLocations.Score(call.Name("a score")) : "INFINITY";
        var options = call.LastPairs();
        var id = IdOf(options, $"colocation-{resource}-{other}-{score}", cib);
        var unsaid = (role ?? otherRole) is null ? null : "Started";
        var colocation = cib.New(
            "rsc_colocation", call.Place, $"colocation {id}", ("id", id), ("rsc", resource), ("with-rsc", other),
            ("rsc-role", role ?? unsaid), ("with-rsc-role", otherRole ?? unsaid),
            ("score", ValueOf(options, "score") ?? score));
        Add(colocation, options, call, cib);
    }

    /// <summary><c>ticket add TICKET [ROLE] RESOURCE [OPTIONS]</c></summary>
    public static void Ticket(PcsCall call, PcsCib cib)
    {
        var (ticket, role, resource) = (call.Name("a ticket").Text, RoleBeforeName(call), call.Name("a resource").Text);
        var options = call.LastPairs();
        var id = IdOf(options, $"ticket-{ticket}-{resource}", cib);
        Add(cib.New("rsc_ticket", call.Place, $"ticket {id}", ("id", id), ("ticket", ticket), ("rsc", resource),
            ("rsc-role", role)), options, call, cib);
    }

    /// <summary><c>KIND set RESOURCE ... [OPTIONS] [set ...] [setoptions OPTIONS]</c></summary>
    public static void Sets(PcsCall call, PcsCib cib, string kind)
    {
        var sets = new List<SourceElement>();
        do
        {
            var set = cib.New("resource_set", call.Place, "set");
            while (call.Peek is not (null or "set" or "setoptions"))
            {
                call.Names("set", "setoptions")
                    .ForEach(name => set.Add(cib.New("resource_ref", name, name.Text, ("id", name.Text))));
                PcsCib.Add(set, call.Pairs());
            }

            sets.Add(set.Children.Count > 0 ? set : throw call.Wrong("a resource"));
        }
        while (call.TryTake("set"));

        call.TryTake("setoptions");
        var options = call.LastPairs();
        var letters = sets.SelectMany(set => set.Children).Take(3)
            .Select(member => PcsCib.IdOf(member) is { } name ? $"{name[0]}{name[^1]}" : null);
        var id = IdOf(options, $"{kind}_set_{string.Concat(letters)}", cib);
        var score = kind == "colocation" ? ValueOf(options, "score") ?? "INFINITY" : null;
        var constraint = cib.New($"rsc_{kind}", call.Place, $"{kind} {id}", ("id", id), ("score", score));
        sets.ForEach(constraint.Add);
        Add(constraint, options, call, cib);
    }

    /// <summary><c>remove ID ...</c>: constraints, and rules; a location goes with its last rule.</summary>
    public static void Remove(PcsCall call, PcsCib cib)
    {
        foreach (var found in call.Names()
            .ConvertAll(id => cib.Get(
                id, "constraint", "rsc_location", "rsc_order", "rsc_colocation", "rsc_ticket", "rule")))
        {
            cib.Remove(found is { Name: "rule", Parent: { Children.Count: 1 } location } ? location : found);
        }
    }

    /// <summary><c>order remove RESOURCE ...</c></summary>
    public static void RemoveOrders(PcsCall call, PcsCib cib)
    {
        var ids = call.Names().ConvertAll(name => name.Text);
        var orders = cib.Constraints.Children.Where(constraint => constraint.Name == "rsc_order").ToList();
        orders.FindAll(order => PcsNesting.Names(order, ids)).ForEach(cib.Remove);
        PcsNesting.RemoveFromSets(orders, ids, cib);
    }

    /// <summary>
    /// <c>colocation remove RESOURCE OTHER</c>, in either direction; <c>ticket remove TICKET RESOURCE</c>
    /// </summary>
    public static void RemovePair(PcsCall call, PcsCib cib, string otherAttribute)
    {
        var (one, other) = (call.Name("a name").Text, call.Name("a resource").Text);
        cib.Constraints.Children.Where(constraint =>
            (constraint.Find("rsc")?.Value, constraint.Find(otherAttribute)?.Value) is var pair
            && (pair == (one, other) || pair == (other, one))).ToList().ForEach(cib.Remove);
    }

    // A resource may be called as a role is.
    private static string? RoleBeforeName(PcsCall call) =>
        call.Left.ElementAtOrDefault(1) is { } next && next != "with" && !next.Contains('=')
            && Cib.CibValues.Score(next) is null
            ? call.TryTakeOneOf(Roles) : null;

    private static string? ValueOf(List<PcsPair> options, string name) =>
        options.FindLast(pair => pair.Name == name)?.Value;

    private static string IdOf(List<PcsPair> options, string madeUp, PcsCib cib) =>
        options.Find(pair => pair.Name == "id") is { } id
            ? cib.Unused(id.Place with { Text = id.Value })
            : cib.NewId(madeUp);

    private static void Add(SourceElement constraint, List<PcsPair> options, PcsCall call, PcsCib cib)
    {
        PcsCib.Add(constraint, options.FindAll(pair => constraint.Find(pair.Name) is null));
        cib.AddConstraint(constraint, call);
    }
}
