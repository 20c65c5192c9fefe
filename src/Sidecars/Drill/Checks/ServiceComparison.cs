using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>
/// Judges what a running service depends on against its target. A flaw counts only if the active host does not have it
/// too, and it is an obstacle only if the service certainly needs what it concerns. Pure.
/// </summary>
/// <param name="source">Where the service runs.</param>
/// <param name="target">Where it would go.</param>
/// <param name="service">What its processes use; without a type if it has none.</param>
/// <param name="provisions">What the target would have by then.</param>
internal sealed partial class ServiceComparison(string source, string target, HostFact service, Provisions provisions)
{
    private readonly List<Sighting> _seen = [], _provided = [];
    private readonly List<string> _madeAtStart = [.. provisions.Paths];
    private readonly List<Difference> _found = [];

    public string Source => source;

    public string Target => target;

    public Provisions Provisions => provisions;

    public SortedSet<string> NotChecked { get; } = new(service.NotChecked, StringComparer.Ordinal);

    /// <summary>The user that does the service's work; empty for root.</summary>
    public string Worker { get; } =
        service.Needs.FirstOrDefault(need => need.Question.Kind == Kind.User)?.Question.Name ?? "";

    /// <summary>Whether the service uses files or an address that the target would get only in a failover.</summary>
    public bool UsesProvisions => _provided.Count > 0
        || Provisions.PortsOf(service).Any(port => provisions.Addresses.Contains($"{port.Address}"))
        || _seen.Exists(one => provisions.NamesAddress(one.Here.Trait(Traits.OwnAddresses)));

    private HostFact? Unit => _seen.Find(one => one.Here.Type == "unit")?.Here;

    /// <summary>Takes the answers of both hosts; returns those whose own dependencies are worth following.</summary>
    public List<Sighting> Add(IReadOnlyList<Sighting> sightings)
    {
        _seen.AddRange(sightings);
        _madeAtStart.AddRange(sightings.SelectMany(one => one.Here.Provides.Union(one.There.Provides)));
        NotChecked.UnionWith(sightings.SelectMany(one => one.Here.NotChecked.Concat(one.There.NotChecked)));
        return
        [
            .. sightings.Where(one => IsProvided(one)
                // A configuration on shared storage still names files of the host.
                ? one.Here.Type != "directory"
                : one.There.Exists() && !NewFlaws(one).Any(flaw => flaw.Code == "entered")),
        ];
    }

    /// <summary>Returns how the target falls short.</summary>
    /// <param name="memory">The target's available memory.</param>
    public List<Difference> Judge(HostFact memory)
    {
        _provided.AddRange(_seen.Where(IsProvided));
        foreach (var (need, here, there) in _provided.Where(one => !IsMadeAtStart(one.Need.Name)))
        {
            var what = here.Type == "device" || here.MountPoint == there.MountPoint ? need.Name : here.MountPoint;
            NotChecked.Add($"{what}, which an earlier resource may provide");
        }

        foreach (var sighting in _seen.Where(one => !IsProvided(one)))
        {
            if (sighting.Need.Question.Kind == Kind.ConfigurationTest)
            {
                JudgeTest(sighting);
            }
            else if (JudgePresence(sighting))
            {
                JudgeFlaws(sighting);
                JudgeHolder(sighting);
                JudgeContent(sighting);
            }
        }

        JudgeKeys();
        JudgeLimits(memory);
        return _found;
    }

    private bool IsMadeAtStart(string path) => _madeAtStart.Exists(made => PathNames.IsBelow(path, made));

    /// <summary>A start can make a directory and change its owner, but it cannot free space.</summary>
    private bool IsProvided(Sighting one) => one.Need.Question.Kind is Kind.Path or Kind.Script
        && ((provisions.Storage && Comparison.IsProvided(one.Here, one.There))
            || (IsMadeAtStart(one.Need.Name) && !one.There.Flaws.Any(flaw => flaw.Code == "space")
                && (!one.There.Exists() || !one.Here.Exists() || one.There.Type == one.Here.Type)));

    private static IEnumerable<HostFlaw> NewFlaws(Sighting one) =>
        one.There.Flaws.Where(flaw => !one.Here.Flaws.Any(known => known.Code == flaw.Code));

    private void JudgeFlaws(Sighting sighting)
    {
        var (need, here, _) = sighting;
        var socket = SocketName.Parse(need.Name);
        // That a file is empty explains its other flaws.
        foreach (var flaw in NewFlaws(sighting).OrderBy(flaw => flaw.Code != Traits.Empty))
        {
            var isHarmless = flaw.Code switch
            {
                Traits.NoListener =>
                    provisions.Opened.Any(socket!.Overlaps) || Unit?.Trait(Traits.StartsOthers).Length > 0,
                // Each host binds its own address, unless both have the same file that names this one.
                Traits.NoAddress => here.Trait(Traits.OwnAddresses).Length > 0 && !_seen.Exists(
                    one => one.Here.Digest.Length > 0 && one.Here.Digest == one.There.Digest
                        && one.Here.Trait(Traits.OwnAddresses).Split(' ').Contains($"{socket!.Address}")),
                Traits.Empty => IsOwnWork(sighting),
                // systemd starts a service without a shell and without PAM.
                "shell" or "expired" => Unit is not null || service.Trait(Traits.User) != need.Name,
                "condition" => provisions.Storage || _madeAtStart.Any(flaw.Text.Contains),
                // These count only where the active host has passed the same check.
                _ => flaw.Code.Split(' ')[0] is Traits.Firewall or Traits.Module
                    && !here.Traits.ContainsKey(flaw.Code),
            };
            if (!isHarmless)
            {
                Report(need, flaw.Effect, flaw.Text);
            }
            else if (flaw.Code == "condition")
            {
                NotChecked.Add($"the conditions of {need.Name}, which an earlier resource may fulfil");
            }
        }
    }

    private void JudgeHolder(Sighting sighting)
    {
        var (need, here, there) = sighting;
        var holder = there.Trait(Traits.Holder);
        // systemd passes the socket of a socket unit on to its service.
        if (holder.Length == 0 || (holder == "systemd" && here.Trait(Traits.Holder) == holder))
        {
            return;
        }

        if (SocketName.Parse(need.Name) is not { } port)
        {
            Report(need, Effect.Unspecified, $"is held by the running process {holder}");
        }
        else if (!provisions.Freed.Any(port.Overlaps))
        {
            Report(need, port.IsUnix ? Effect.Unspecified : Effect.FailsStart, $"is in use by {holder}");
        }
    }

    private void JudgeTest(Sighting sighting)
    {
        var (need, here, there) = sighting;
        var test = $"the configuration test of {Path.GetFileName(need.Name)}";
        if (there.Defect.Length == 0)
        {
            return;
        }

        if (provisions.NamesAddress(there.Defect) || _provided.Exists(one => one.Need.Question.Use == Use.Configuration
            || there.Defect.Contains(one.Need.Name, StringComparison.Ordinal)))
        {
            NotChecked.Add($"the end of {test}, which needs what an earlier resource provides");
        }
        else if (here.Defect.Length == 0)
        {
            Report(need, Effect.FailsStart, $"fails ({there.Defect})", test);
        }
        else if (need.Question.User.Length == 0)
        {
            // The same error on both hosts is one of the configuration, which the running service has not read yet.
            var effect = here.Defect == there.Defect ? Effect.FailsStart : Effect.Unspecified;
            Report(need, effect, $"fails there and on {source} ({there.Defect})", test);
        }
        else
        {
            NotChecked.Add($"{test}, which fails for the user {need.Question.User} on {source} too");
        }
    }

    private void JudgeLimits(HostFact memory)
    {
        // A start may need a multiple of what the running service keeps.
        const int Headroom = 4;
        if (_seen.Find(one => one.Here.Type == "unit") is var (need, here, there))
        {
            foreach (var (name, used) in service.Amounts)
            {
                if (there.Amounts.TryGetValue(name, out var limit) && limit < here.Amounts.GetValueOrDefault(name)
                    && limit < used * Headroom)
                {
                    Report(
                        need, limit < used ? Effect.FailsStart : Effect.Unspecified,
                        $"has {name}={limit}, {(limit < used ? "less than" : "close to")} what it uses on {source}");
                }
            }
        }

        if (memory.Amounts.TryGetValue(Traits.Memory, out var free)
            && free < service.Amounts.GetValueOrDefault(Traits.Memory))
        {
            Report(
                new Dependency(new HostQuestion { Name = "service" }, Evidence.Named), Effect.Unspecified,
                $"is less than what it uses on {source}", "the available memory");
        }
    }

    private void Report(Dependency need, Effect effect, string text, string? title = null, bool isOfVersion = false)
    {
        var failsStart = effect == Effect.FailsStart && need.Evidence == Evidence.Used;
        _found.Add(new Difference(
            failsStart || (effect == Effect.FailsClients && need.Levels == 0)
                ? DrillWeight.Obstacle
                : DrillWeight.Warning,
            failsStart, $"{title ?? need.Title} {text}",
            $"Fix that on {target}. If it is meant so, annotate the resource with '{DrillSnapshot.Ignore}: {need.Word}'.")
        {
            Subject = title ?? need.Key,
            IsOfVersion = isOfVersion,
        });
    }
}
