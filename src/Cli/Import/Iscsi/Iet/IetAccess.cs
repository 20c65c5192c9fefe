using System.Net;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>
/// Who may log in to a target, by IET's README.initiators. Where a list has no exact counterpart, fewer initiators are
/// admitted than before, never more.
/// </summary>
/// <param name="files">The access lists of all hosts.</param>
/// <param name="context">The import.</param>
internal sealed partial class IetAccess(IReadOnlyList<SourceElement> files, ImportContext context)
{
    private const string Allow = "initiators.allow", Deny = "initiators.deny", Portals = "targets.allow";

    // An empty list would admit everybody. RFC 2606 reserves the domain.
    private const string Nobody = "iqn.2000-01.invalid:nobody";

    public static IReadOnlyList<string> FileNames { get; } = [Allow, Deny, Portals];

    /// <summary>Tells whether the driver takes a text as the name of a target or an initiator.</summary>
    public static bool IsName(string text) => Name().IsMatch(text);

    /// <summary>Returns the names and addresses that may log in; none where everybody may.</summary>
    public List<string> InitiatorsOf(SourceElement target)
    {
        ReportPortals(target);
        var (allow, deny) = (FileOf(target, Allow), FileOf(target, Deny));
        if (allow is null && deny is null)
        {
            context.Say(
                ChangedMeaning, target, target.Title,
                $"no {Allow} or {Deny} was read, so any initiator may connect; if the hosts have these files, import"
                    + " them too");
            return [];
        }

        var (allowed, denied) = (LineOf(target, allow), LineOf(target, deny));
        if (deny is not null && Entries(denied).Count == 0)
        {
            context.Say(
                ChangedMeaning, target, target.Title,
                $"{Deny} exists and denies it to nobody, so IET admitted any initiator, whatever {Allow} says; the"
                    + " same holds here, until you set the parameter initiators");
            return [];
        }

        if (Entries(allowed).Contains("ALL"))
        {
            context.Say(Mapped, allowed!, "any initiator may connect");
            return [];
        }

        if (denied is not null)
        {
            var isAll = Entries(denied).Contains("ALL");
            context.Say(
                isAll ? Mapped : ChangedMeaning, denied,
                isAll ? $"only those in {Allow} may connect"
                    : $"there is no list of denied initiators here, so only those in {Allow} may connect; add the"
                        + " others to the parameter initiators");
        }

        var admitted = allowed is null ? [] : Admitted(allowed);
        if (admitted.Count == 0)
        {
            context.Say(
                ChangedMeaning, target, target.Title,
                $"no entry of {Allow} that can be kept admits an initiator, so none can log in: replace {Nobody} in"
                    + " the parameter initiators");
        }

        return admitted.Count > 0 ? admitted : [Nobody];
    }

    /// <summary>Reports the lines that no target has taken.</summary>
    public void ReportRest()
    {
        var lines = files.SelectMany(file => file.Attributes).ToList();
        var taken = lines.Where(line => line.IsHandled).Select(Key).ToHashSet();
        foreach (var line in lines.Where(line => !line.IsHandled).ToList())
        {
            var isIdle = taken.Contains(Key(line)) || line is { Name: "ALL", Value: "ALL" };
            context.Say(
                isIdle ? Mapped : NoCounterpart, line,
                isIdle ? "it adds nothing to the lines that are taken"
                    : "no imported target uses this line: each takes the first line with its name or ALL, from the"
                        + " first host that has it");
        }

        static (string, string, string) Key(SourceAttribute line) => (line.Owner.Name, line.Name, line.Value);
    }

    private static List<string> Entries(SourceAttribute? line) =>
        [.. line?.Value.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? []];

    private static SourceAttribute? LineOf(SourceElement target, SourceElement? file) =>
        file?.Attributes.FirstOrDefault(
            line => line.Name == "ALL" || line.Name.Equals(target.Label, StringComparison.OrdinalIgnoreCase));

    private static bool IsAddress(string entry) => Address().Match(entry) is { Success: true } found
        && IPAddress.TryParse(found.Groups["address"].Value, out var address)
        && (!int.TryParse(found.Groups["bits"].Value, out var bits) || bits <= 8 * address.GetAddressBytes().Length);

    private SourceElement? FileOf(SourceElement target, string name) =>
        files.Where(file => file.Name == name).OrderBy(file => file.File.Host != target.File.Host).FirstOrDefault();

    private List<string> Admitted(SourceAttribute line)
    {
        // Names are regular expressions there.
        var entries = Entries(line).Select(entry => entry.Replace(@"\.", ".", StringComparison.Ordinal)).Distinct()
            .ToLookup(entry => IsName(entry) || IsAddress(entry));
        context.Say(Mapped, line, "the parameter initiators");
        if (entries[false].Any())
        {
            context.Say(
                LeftOut, line,
                $"'{string.Join("', '", entries[false])}': expected whole names, addresses or networks, with commas"
                    + " between; these initiators cannot log in until you add them to the parameter initiators");
        }

        return [.. entries[true]];
    }

    private void ReportPortals(SourceElement target)
    {
        if (FileOf(target, Portals) is not { } file)
        {
            return;
        }

        var line = LineOf(target, file);
        if (Entries(line).Contains("ALL"))
        {
            context.Say(Mapped, line!, "the target listens on every address");
            return;
        }

        line?.IsHandled = true;
        context.Say(
            LeftOut, file.File, line?.Line ?? 0, 1, line?.ToString() ?? target.Title,
            "the target now answers on every address of its host; limit that with the parameter portals or a firewall");
    }

    [GeneratedRegex(
        @"^(iqn\.[0-9]{4}-[0-9]{2}\.[A-Za-z0-9.-]+(:[A-Za-z0-9.:_-]+)?|(eui|naa)\.([0-9A-Fa-f]{16}|[0-9A-Fa-f]{32}))\z")]
    private static partial Regex Name();

    [GeneratedRegex(@"^((?<address>(\d{1,3}\.){3}\d{1,3})|\[(?<address>[0-9A-Fa-f:.]+)\])(/(?<bits>[1-9]\d{0,2}))?\z")]
    private static partial Regex Address();
}
