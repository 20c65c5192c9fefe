using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>
/// Follows what a service depends on, from its processes to its files and on to what these name, and asks both hosts
/// about each dependency.
/// </summary>
/// <param name="ask">Asks a node some questions.</param>
/// <param name="comparison">Judges the answers.</param>
/// <param name="ignores">Whether the operator has left a dependency out, by its word.</param>
internal sealed class ServiceWalk(
    Func<string, IReadOnlyList<HostQuestion>, Task<IReadOnlyList<HostFact>>> ask, ServiceComparison comparison,
    Func<string, bool> ignores)
{
    private const int QuestionsMax = 800, LevelsMax = 2;

    public async Task RunAsync(IEnumerable<Dependency> roots)
    {
        var seen = new HashSet<HostQuestion>();
        var next = roots.ToList();
        while (next.Count > 0)
        {
            var round = next.Select(Adapted).Where(need => !ignores(need.Word))
                .OrderByDescending(need => need.Evidence).Where(need => seen.Add(need.Question)).ToList();
            if (seen.Count > QuestionsMax)
            {
                comparison.NotChecked.Add($"more than {QuestionsMax} dependencies");
                round = [.. round.SkipLast(seen.Count - QuestionsMax)];
            }

            var questions = round.ConvertAll(need => need.Question);
            var there = await ask(comparison.Target, questions);
            // The active host's server is troubled with a test only to explain one that the target has failed.
            var asked = questions.Where((one, at) => one.Kind != Kind.ConfigurationTest || there[at].Defect.Length > 0)
                .ToList();
            var here = asked.Zip(await ask(comparison.Source, asked)).ToDictionary();
            var sightings = round.Zip(
                there, (need, fact) => new Sighting(need, here.GetValueOrDefault(need.Question, fact), fact)).ToList();
            next = [.. comparison.Add(sightings).SelectMany(Below)];
        }
    }

    private static IEnumerable<Dependency> Below(Sighting sighting)
    {
        var (parent, here, there) = sighting;
        var levels = here.Type == "directory" ? parent.Levels + 1 : 0;
        var origin = here.Type switch
        {
            "directory" or "routes" => "",
            "pattern" => parent.Origin,
            "unit" => $"the unit {parent.Name}",
            _ => parent.Name,
        };
        var isSameFile = here.Type == "file" && here.Trait(Traits.Settings) == there.Trait(Traits.Settings);
        // What the target's own version of a file no longer names, it does not need.
        return
            from need in here.Type is "pattern" or "unit" || isSameFile ? here.Needs.Union(there.Needs) : here.Needs
            where levels <= LevelsMax
                && !(here.Type is "file" or "unit" && IsPerHost(sighting) && !there.Needs.Contains(need))
            select new Dependency(
                need.Question, need.Evidence < parent.Evidence ? need.Evidence : parent.Evidence, origin, levels)
            {
                IsTargetsOwn = isSameFile && !here.Needs.Contains(need),
            };
    }

    private Dependency Adapted(Dependency need) => need.Question switch
    {
        { Kind: Kind.Port } port =>
            need with { Question = new HostQuestion(port) { Arguments = { comparison.Provisions.Addresses } } },
        // A server that starts as root leaves content and password files to its workers.
        { Kind: Kind.Path, User: "" } path when path.Use == Use.Data
            || path.Name.EndsWith("passwd", StringComparison.Ordinal) =>
            need with { Question = new HostQuestion(path) { User = comparison.Worker } },
        _ => need,
    };

    /// <summary>Whether a file or unit differs only in the names and addresses of the two hosts.</summary>
    private static bool IsPerHost(Sighting sighting) =>
        sighting.Here.Traits.Any(one => (one.Key == Traits.Settings || one.Key.EndsWith('='))
            && one.Value != sighting.There.Trait(one.Key))
        && Contents.Difference(sighting.Here, sighting.There) is null;
}
