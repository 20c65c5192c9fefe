namespace Microkernel.Driver;

/// <summary>The processes that a recorded program has now.</summary>
/// <param name="Record">The program.</param>
/// <param name="Working">The action itself: nothing else is done to the resource while one of them lives.</param>
/// <param name="Left">What may be the resource's daemon, or a step of the action that nobody waits for any
/// more.</param>
internal sealed record ProgramRemains(
    ProgramRecord Record, IReadOnlyList<HostProcess> Working, IReadOnlyList<HostProcess> Left)
{
    /// <summary>Whether the program runs and has not been killed.</summary>
    public bool Runs => Record.Phase == ProgramPhase.Started && Working.Count > 0;

    public IEnumerable<HostProcess> All => Working.Concat(Left);

    /// <summary>Looks for the processes of a program.</summary>
    public static ProgramRemains Of(ProgramRecord record)
    {
        if (record is { Phase: ProgramPhase.Started, Leader: { } key } && HostProcess.Find(key.Id) is { } leader
            && leader.Key == key)
        {
            return new ProgramRemains(record, [leader], []);
        }

        var family = FamilyOf(record, out var session);
        // Its driver died between the start and the record of the process id. The oldest is the program, if that still
        // runs.
        if (record.Leader is null && family.MinBy(process => (process.Key.Start, process.Key.Id)) is { } first
            && first.Session == first.Key.Id)
        {
            return new ProgramRemains(record with { Leader = first.Key }, [first], []);
        }

        return record.Phase switch
        {
            ProgramPhase.Started => new ProgramRemains(record, [], family),
            ProgramPhase.Killed => new ProgramRemains(record, session, [.. family.Except(session)]),
            _ => new ProgramRemains(record, family, []),
        };
    }

    /// <summary>
    /// Kills a program's session, or with <see cref="ProgramPhase.Swept"/> all of it; the record says so first.
    /// </summary>
    public static void Kill(ProgramRecord record, ProgramPhase phase, ProgramRecords records)
    {
        var family = FamilyOf(record, out var session);
        if (family.Count == 0)
        {
            records.Remove(record);
            return;
        }
        _ = records.Save(record with
        {
            Phase = phase,
            Deadline = record.Phase == ProgramPhase.Started && session.Count > 0 ? HostProcess.Now : record.Deadline,
            Detached = [.. family.Except(session).Select(process => process.Key)],
        });
        foreach (var process in phase == ProgramPhase.Swept ? family : session)
        {
            process.Kill();
        }
    }

    /// <summary>Whether a process of a program's session is waiting for a processor.</summary>
    /// <remarks>
    /// On an overloaded host, a list of all processes takes longer than a script's programs live, and takes the
    /// processor from them. So the program's own children come first.
    /// </remarks>
    public static bool IsStarved(ProgramRecord record)
    {
        try
        {
            var leader = record.Leader is { } key ? HostProcess.Find(key.Id) : null;
            return (leader is not null && leader.Key == record.Leader && HasStarved(leader))
                || SessionOf(record, HostProcess.All()).Exists(process => process.IsStarved());
        }
        catch (IOException)
        {
            // A timer asks, and an exception there would end the driver.
            return false;
        }
    }

    private static bool HasStarved(HostProcess process) => process.IsStarved()
        || process.ReadChildren().Any(child => child.Session == process.Session && HasStarved(child));

    /// <summary>Its session, what carries its mark or was recorded, and all their descendants.</summary>
    private static List<HostProcess> FamilyOf(ProgramRecord record, out List<HostProcess> session)
    {
        var younger = HostProcess.All().FindAll(process => process.Key.Start >= record.Began);
        session = SessionOf(record, younger);
        var mark = $"{ProgramRecord.MarkVariable}={record.Mark}";
        List<HostProcess> family =
        [
            .. session,
            .. younger.Except(session)
                .Where(process => record.Detached.Contains(process.Key) || process.HasInEnvironment(mark)),
        ];
        var children = younger.Except(family).ToLookup(process => process.Parent);
        for (var next = 0; next < family.Count; next++)
        {
            family.AddRange(children[family[next].Key.Id]);
        }

        return family;
    }

    private static List<HostProcess> SessionOf(ProgramRecord record, List<HostProcess> processes)
    {
        if (record.Leader is not { } leader)
        {
            return [];
        }

        var members = processes.FindAll(process => process.Session == leader.Id);
        // The number of a session that has ended is given out again: it is still ours while a member is old enough.
        var isOurs = members.Find(process => process.Key.Id == leader.Id) is { } first
            ? first.Key == leader
            : members.Exists(process => process.Key.Start <= record.Deadline + HostProcess.TicksPerSecond);
        return isOurs ? members : [];
    }
}
