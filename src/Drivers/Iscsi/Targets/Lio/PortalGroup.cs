namespace Microkernel.Drivers.Iscsi.Targets.Lio;

/// <summary>A target with its one portal group: LUNs, who may log in, and where it listens.</summary>
internal sealed class PortalGroup(ConfigTree tree, string iqn)
{
    private readonly string _target = $"iscsi/{iqn}";
    private readonly string _group = $"iscsi/{iqn}/tpgt_1";

    private bool Exists => tree.Exists(_group);

    private IReadOnlyList<string> Portals => tree.Objects($"{_group}/np");

    private IReadOnlyList<string> Initiators => tree.Objects($"{_group}/acls");

    private IReadOnlyList<string> Luns =>
        [.. tree.Objects($"{_group}/lun").Select(folder => folder["lun_".Length..])];

    /// <summary>
    /// Brings the target to what is declared. LUNs, initiators and portals come and go while it runs; for the rest it
    /// is re-created. It listens last, so that no initiator meets a target that is not whole.
    /// </summary>
    public void Apply(TargetSpec spec)
    {
        if (!Exists || Changes(spec).Any() || CachedLuns(spec).Any())
        {
            Remove();
        }

        var isNew = !Exists;
        tree.Make(_group);
        foreach (var (path, value) in isNew ? GroupSettings.Of(spec) : new Dictionary<string, string>())
        {
            tree.Write($"{_group}/{path}", value);
        }

        RemovePortals(Portals.Except(spec.Portals.Select(portal => $"{portal}")));
        RemoveInitiators(Initiators.Except(spec.Initiators));
        RemoveLuns(Luns.Except(spec.Luns.Select(lun => $"{lun.Number}")));
        foreach (var lun in spec.Luns.Where(lun => !Luns.Contains($"{lun.Number}")))
        {
            Add(lun);
        }

        foreach (var initiator in spec.Initiators)
        {
            Admit(initiator);
        }

        SetSecrets(spec);
        if (isNew)
        {
            tree.Write($"{_group}/enable", "1");
        }

        foreach (var portal in spec.Portals.Where(portal => !Portals.Contains($"{portal}")))
        {
            tree.Make($"{_group}/np/{portal}");
        }
    }

    /// <summary>
    /// Removes all that is there, also of a target that was made in part. It ceases to listen first: an initiator then
    /// finds nobody and tries again, where a target without LUNs would have told it to give up.
    /// </summary>
    public void Remove()
    {
        if (Exists)
        {
            RemovePortals(Portals);
            if (tree.Read($"{_group}/enable") == "1")
            {
                tree.Write($"{_group}/enable", "0");
            }

            RemoveInitiators(Initiators);
            RemoveLuns(Luns);
            tree.Remove(_group);
        }
        if (tree.Exists(_target))
        {
            tree.Remove(_target);
        }

        foreach (var disk in Backstore.PathsOf(tree, iqn))
        {
            tree.Remove(disk);
        }
    }

    /// <summary>Compares it with what is declared; null when nothing of it is there.</summary>
    public TargetState? Look(TargetSpec spec)
    {
        if (!Exists)
        {
            return tree.Exists(_target) || Backstore.PathsOf(tree, iqn).Count > 0
                ? new TargetState(["it was made in part"], []) : null;
        }

        return new TargetState(
            [
                .. Changes(spec),
                .. Compare("portal", spec.Portals.Select(portal => $"{portal}"), Portals),
                .. Compare("initiator", spec.Initiators, Initiators),
                .. Compare("LUN", spec.Luns.Select(lun => $"{lun.Number}"), Luns),
            ],
            [.. CachedLuns(spec)]);
    }

    private IEnumerable<int> CachedLuns(TargetSpec spec) => spec.Luns
        .Where(lun => Luns.Contains($"{lun.Number}") && new Backstore(tree, iqn, lun) is var store && store.IsThere()
            && store.IsCachedUnasked())
        .Select(lun => lun.Number);

    private static IEnumerable<string> Compare(
        string kind, IEnumerable<string> declared, IReadOnlyList<string> there) =>
        declared.Except(there).Select(name => $"{kind} {name} is missing")
            .Concat(there.Except(declared).Select(name => $"{kind} {name} is not declared"));

    /// <summary>What cannot be brought in order while the target runs.</summary>
    private IEnumerable<string> Changes(TargetSpec spec)
    {
        if (tree.Read($"{_group}/enable") != "1")
        {
            yield return "it is disabled";
        }

        foreach (var lun in spec.Luns.Where(lun => Luns.Contains($"{lun.Number}")))
        {
            if (!new Backstore(tree, iqn, lun).IsThere())
            {
                yield return $"LUN {lun.Number} is not {lun.Device}";
            }
        }
        foreach (var (path, value) in GroupSettings.Of(spec))
        {
            if (tree.Read($"{_group}/{path}") != value)
            {
                yield return $"{Path.GetFileName(path)} is not {value}";
            }
        }
    }

    private void Add(LunSpec lun)
    {
        // What an earlier start that failed has left.
        foreach (var disk in Backstore.PathsOf(tree, iqn, $"{lun.Number}"))
        {
            tree.Remove(disk);
        }

        var store = new Backstore(tree, iqn, lun);
        store.Make();
        tree.Make($"{_group}/lun/lun_{lun.Number}");
        tree.Link($"{_group}/lun/lun_{lun.Number}/disk", store.Path);
    }

    private void Admit(string initiator)
    {
        tree.Make($"{_group}/acls/{initiator}");
        foreach (var lun in Luns.Where(lun => !tree.Exists($"{_group}/acls/{initiator}/lun_{lun}")))
        {
            tree.Make($"{_group}/acls/{initiator}/lun_{lun}");
            tree.Link($"{_group}/acls/{initiator}/lun_{lun}/disk", $"{_group}/lun/lun_{lun}");
        }
    }

    /// <summary>Sets what initiators and the target prove; the kernel takes it at any time.</summary>
    private void SetSecrets(TargetSpec spec)
    {
        var folders = spec.Initiators.Count == 0
            ? [$"{_group}/auth"]
            : spec.Initiators.Select(initiator => $"{_group}/acls/{initiator}/auth");
        // The kernel's word for "none".
        var none = new ChapUser("NULL", "NULL");
        var (user, mutual) = (spec.Users is [var first, ..] ? first : none, spec.Mutual ?? none);
        foreach (var folder in folders)
        {
            tree.Write($"{folder}/userid", user.Name);
            tree.WriteSecret($"{folder}/password", user.Password);
            tree.Write($"{folder}/userid_mutual", mutual.Name);
            tree.WriteSecret($"{folder}/password_mutual", mutual.Password);
        }
    }

    private void RemovePortals(IEnumerable<string> portals)
    {
        foreach (var portal in portals)
        {
            tree.Remove($"{_group}/np/{portal}");
        }
    }

    private void RemoveInitiators(IEnumerable<string> initiators)
    {
        foreach (var initiator in initiators)
        {
            foreach (var lun in Luns)
            {
                RemoveExport($"{_group}/acls/{initiator}/lun_{lun}");
            }

            tree.Remove($"{_group}/acls/{initiator}");
        }
    }

    private void RemoveLuns(IEnumerable<string> luns)
    {
        foreach (var lun in luns)
        {
            foreach (var initiator in Initiators)
            {
                RemoveExport($"{_group}/acls/{initiator}/lun_{lun}");
            }

            RemoveExport($"{_group}/lun/lun_{lun}");
            foreach (var disk in Backstore.PathsOf(tree, iqn, lun))
            {
                tree.Remove(disk);
            }
        }
    }

    private void RemoveExport(string folder)
    {
        foreach (var link in tree.Links(folder))
        {
            tree.Unlink($"{folder}/{link}");
        }

        if (tree.Exists(folder))
        {
            tree.Remove(folder);
        }
    }
}
