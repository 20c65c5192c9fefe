using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>The part of the comparison that judges whether things exist, and what they contain.</summary>
internal sealed partial class ServiceComparison
{
    /// <summary>Returns whether the target has the same sort of thing, so that there is more to compare.</summary>
    private bool JudgePresence(Sighting sighting)
    {
        var (need, here, there) = sighting;
        if (there.Type is "other" or "unit" && there.Defect.Length > 0 && here.Defect != there.Defect)
        {
            Report(need, Effect.FailsStart, there.Defect);
        }
        else if (!there.Exists())
        {
            JudgeAbsence(sighting);
        }
        else if (!here.Exists())
        {
            if (!need.IsTargetsOwn && need.Question.Use == Use.Configuration
                && there.Trait(Traits.Essence) != Traits.Digest([]))
            {
                Report(need, Effect.Unspecified, $"has settings that {source} does not have");
            }
            else if (Path.GetExtension(need.Name) is ".lock" or ".lck"
                || (need is { IsTargetsOwn: true, Question.Use: Use.Data or Use.Configuration } && there.Type == "file"
                    && there.Trait(Traits.Owned) is "" or "root"))
            {
                Report(need, Effect.Unspecified, $"exists, unlike on {source}");
            }
        }
        // A log may be a link to /dev/null on one host.
        else if (here.Type != there.Type && !(need.Question.Use == Use.Output && there.Type == "device"))
        {
            Report(need, Effect.FailsStart, $"is no {(here.Type == "other" ? "socket or pipe" : here.Type)}");
        }
        else if (need.Question.Use == Use.Program && here.Executable && !there.Executable)
        {
            Report(need, PathNames.IsScript(need.Name) ? Effect.Unspecified : Effect.FailsStart, "is not executable");
        }
        else if (need.Question.Use == Use.Data && here.MountPoint.Length > there.MountPoint.Length && there.Empty
            && !here.Empty)
        {
            Report(need, Effect.Unspecified, $"needs {here.MountPoint}, which is not mounted there");
        }
        else
        {
            return true;
        }

        return false;
    }

    private void JudgeAbsence(Sighting sighting)
    {
        var (need, here, there) = sighting;
        var use = need.Question.Use;
        if (need.IsDeclared)
        {
            return;
        }

        if (!here.Exists())
        {
            // A service keeps running when its program or user is removed from all hosts.
            if (need.Evidence == Evidence.Used && use != Use.Output && (use != Use.Library || need.Origin.Length == 0))
            {
                var effect = use == Use.Library ? Effect.Unspecified : Effect.FailsStart;
                Report(need, effect, "is missing", isOfVersion: use == Use.Library);
            }

            return;
        }

        if (need.Evidence == Evidence.Unspecified || IsOwnWork(sighting)
            || here.Flaws.Any(flaw => flaw.Code == Traits.Empty
                && use == Use.Configuration && need.Evidence != Evidence.Used))
        {
            return;
        }

        var text = here.MountPoint.Length > there.MountPoint.Length && here.Type != "device"
            ? $"needs {here.MountPoint}, which is not mounted there"
            : "is missing";
        if (use == Use.Library && _seen.Exists(IsOtherBuild))
        {
            Report(need, Effect.Unspecified, $"{text}, but programs are of another version there", isOfVersion: true);
        }
        else if (here.Type == "device" || use is not (Use.Output or Use.Data))
        {
            Report(need, Effect.FailsStart, text);
        }
        else if (!PathNames.IsVolatile(need.Name) || (Unit is { } unit && unit.Trait(Traits.Prepares).Length == 0))
        {
            // The service may create it, unless its user lacks the right or systemd needs it first.
            var isBeyondService = Unit is not null && (here.Traits.ContainsKey(Traits.Given)
                || (use == Use.Data && here.Type == "directory" && need.Origin.Length > 0));
            Report(need, isBeyondService ? Effect.FailsStart : Effect.Unspecified, text);
        }
    }

    /// <summary>Whether the service or its start has written it on the active host, and would on the target.</summary>
    private bool IsOwnWork(Sighting sighting)
    {
        var (need, here, _) = sighting;
        if (here.Created is null || here.Type == "device")
        {
            return false;
        }

        var isOutput = _seen.Exists(one => one.Need.Name == need.Name && one.Need.Question.Use == Use.Output);
        if (isOutput && here.Type != "directory")
        {
            return true;
        }

        // Without a process there is no start to compare with.
        if (service.Created is null)
        {
            return isOutput || need.Levels > 0;
        }

        var written = here.Type == "directory" ? here.Created : here.Modified;
        var mayWrite = isOutput || (need.Question.Use == Use.Data && here.Traits.ContainsKey(Traits.Owned));
        return written >= service.Created && (mayWrite || written <= service.Modified);
    }

    private static bool IsOtherBuild(Sighting one) => one.There.Trait(Traits.Build).Length > 0
        && one.Here.Trait(Traits.Build) != one.There.Trait(Traits.Build);

    private void JudgeContent(Sighting sighting)
    {
        var (need, here, there) = sighting;
        if (here.Trait(Traits.Build).Length > 0)
        {
            JudgeBinary(sighting);
        }
        else if (here.Trait(Traits.Id) != there.Trait(Traits.Id))
        {
            if (need.Question.Kind == Kind.User && _provided.Find(one => one.Here.Trait(Traits.Owned) == need.Name
                && one.Here.MountPoint != one.There.MountPoint) is { } shared)
            {
                Report(
                    need, Effect.FailsClients,
                    $"has the ID {there.Trait(Traits.Id)}, but {shared.Need.Name} belongs to {here.Trait(Traits.Id)}");
            }
        }
        else if (need.Question.Use is Use.Output or Use.Data || IsOwnWork(sighting))
        {
            if (need.Question.Use == Use.Data && here.Digest != there.Digest && !IsOwnWork(sighting))
            {
                NotChecked.Add($"whether it matters that data in {PathNames.Parent(need.Name)} differs");
            }
        }
        else if (Contents.Difference(here, there) is { } difference)
        {
            var text = here.Type == "host name"
                ? $"resolves to {there.Trait(Traits.Settings)}, but to {here.Trait(Traits.Settings)} on {source}"
                : $"{difference} from that on {source}";
            Report(
                need, Effect.Unspecified, text,
                isOfVersion: need.Question.Use is Use.Program or Use.Library || here.Type == "unit" || here.Executable);
        }
        else if (here.Trait(Traits.Tuning) != there.Trait(Traits.Tuning))
        {
            NotChecked.Add($"whether it matters that {need.Name} is tuned differently");
        }
    }

    private void JudgeBinary(Sighting sighting)
    {
        var (need, here, there) = sighting;
        var ratio = (double)there.Amounts.GetValueOrDefault(Traits.Size) / here.Amounts[Traits.Size];
        if (here.Trait(Traits.Content) == there.Trait(Traits.Content))
        {
            return;
        }

        if (ratio is < 0.5 or > 2 || there.Trait(Traits.Build).Length == 0)
        {
            Report(need, Effect.Unspecified, $"is very different from that on {source}", isOfVersion: true);
        }
        else if (!IsOtherBuild(sighting) && ratio <= 1)
        {
            Report(need, Effect.Unspecified, $"seems damaged, as it differs from the same build on {source}");
        }
        else
        {
            NotChecked.Add($"whether it matters that {need.Name} is of another version");
        }
    }

    /// <summary>Each host may have its own certificate, but then also the key that belongs to it.</summary>
    private void JudgeKeys()
    {
        var pairs = _seen.Where(one => one.There.Trait(Traits.PublicKey).Length > 0)
            .GroupBy(one => one.Here.Trait(Traits.PublicKey)).Where(same => same.Key.Length > 0);
        foreach (var same in pairs)
        {
            if (same.DistinctBy(one => one.There.Trait(Traits.PublicKey)).ToList() is [var first, var second, ..])
            {
                Report(second.Need, Effect.FailsStart, $"does not match {first.Need.Name}");
            }
        }
    }
}
